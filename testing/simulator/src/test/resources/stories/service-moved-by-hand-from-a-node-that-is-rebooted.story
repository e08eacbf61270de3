# The hold also ends when the node in maintenance no longer has the service, so the other nodes are probed then.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=50 node2=20
idle: root@node2$ systole maintenance on node=node1
idle: move-by-hand node3 r0
then: reset node1
