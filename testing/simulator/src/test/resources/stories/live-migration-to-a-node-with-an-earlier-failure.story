# The failure on node2 has been recovered from, so the migration back to it is completed.
seed 1
setup agent-ms 1500
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node2=100 node1=50
idle: crash node2 r0 1
then: root@node1$ systole resource refresh power
operation: root@node1$ systole standby node2
idle: root@node1$ systole online node2
