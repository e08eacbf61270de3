# A probe that fails on a node in maintenance blocks nothing, even where an earlier failure has left a history.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=standby
configure constraint location r0 prefers node3=100 node1=50
idle: crash node3 r0 1
idle: root@node2$ systole maintenance on node3
idle: root@node2$ systole maintenance on r0
idle: fail node3 r0 probe 9
then: root@node2$ systole maintenance off r0
idle: root@node2$ systole standby node1
