# A node that a failure has put in standby is probed at the end of a hold too.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=standby
configure constraint location r0 prefers node3=100 node1=50
idle: crash node3 r0 1
idle: root@node2$ systole maintenance on
idle: move-by-hand node3 r0
then: root@node2$ systole maintenance off
