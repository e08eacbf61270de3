# A hold does not take back a stop that has begun, so no dependent starts on that prerequisite.
seed 96756567000105
configure property set stonith-enabled=false
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=100
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure constraint order r0 then r1
idle: slow node1 r0 stop 5000
idle: root@node2$ systole resource ban r0 node1
then +1000ms: root@node2$ systole maintenance on node=node1
