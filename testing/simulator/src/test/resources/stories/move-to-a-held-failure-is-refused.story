# A move to the node on which an unmanaged resource has failed is refused at once.
seed 801092684000517
configure property set stonith-enabled=false
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=100
idle: root@node2$ systole resource unmanage r0
idle: crash node1 r0 1
idle: root@node2$ systole move r0 node1
