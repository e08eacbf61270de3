# A stop that has failed half-way without quorum still counts when quorum returns.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure property set no-quorum-grace=0
configure resource create web ocf:sim:Service op monitor interval=4s op stop on-fail=block meta resource-stickiness=500
configure constraint location web prefers node2=50
idle: root@node1$ systole constraint location web prefers node1=100 node3=100
idle: fail node2 web half-stop 1
idle: power-cut node1 node3
idle: repair node1 node3
