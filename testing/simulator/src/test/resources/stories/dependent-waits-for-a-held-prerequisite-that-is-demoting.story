# A hold does not take back a demotion that has begun, so no dependent starts on that role.
seed 96756567000105
configure property set stonith-enabled=false
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure constraint location r0-clone rule role=Promoted score=INFINITY '#uname' eq node1
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure constraint order promote r0-clone then start r1
idle: slow node1 r0 demote 5000
idle: root@node2$ systole resource ban r0-clone node1
then +1000ms: root@node2$ systole resource unmanage r0-clone
