# A failure from which the cluster has recovered does not keep that node from being probed.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s meta resource-stickiness=500
configure constraint location r0 prefers node3=100 node1=50
idle: fail node1 r0 start 1
idle: root@node1$ systole standby node3
idle: root@node2$ systole maintenance on
idle: move-by-hand node1 r0
then: root@node2$ systole maintenance off
