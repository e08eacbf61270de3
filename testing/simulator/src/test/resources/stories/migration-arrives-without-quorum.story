# The target of a live migration loses quorum. It stops the resource, although that arrives after the first stop.
seed 1
setup voters 4
configure stonith create power simulated pcmk_host_check=none
configure property set no-quorum-grace=0s
configure resource create vm ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location vm prefers node1=50
configure constraint location vm prefers node2=20
idle: slow node1 vm migrate_to 12000
idle: root@node1$ systole standby node1
operation +500ms: power-cut node3 node4
