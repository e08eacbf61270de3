# A stop that fails after its resource has entered maintenance fences no node.
seed 5
configure stonith create power simulated pcmk_host_list=node1,node2,node3
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=100
idle: slow node1 r0 stop 5000
idle: fail node1 r0 stop 1
idle: root@node2$ systole resource disable r0
then +1000ms: root@node2$ systole maintenance on r0
