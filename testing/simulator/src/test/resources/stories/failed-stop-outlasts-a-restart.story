# A stop that has failed half-way stays blocked when the node's process restarts.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s op stop on-fail=block
configure constraint location web prefers node2=50
idle: fail node2 web half-stop 1
idle: root@node1$ systole standby node2
idle: root@node1$ systole maintenance on
idle: kill node2
idle: root@node1$ systole maintenance off
