# A plan that is made during the demotion of a primary still restarts it for its new parameters.
seed 28021000250
setup boot-ms 8000
setup plan-ms 300
setup slow-agents node2 promote demote
setup spares 1
setup voters 3
setup watchdog-s 20
setup workers-key true
configure property set stonith-watchdog-timeout=-1
configure property set no-quorum-policy=suicide
configure property set start-failure-is-fatal=false
configure resource defaults migration-threshold=4
configure resource defaults resource-stickiness=200
configure resource create r0 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted promotable interleave=true
configure systole attribute set node1 master-r0=14
configure systole attribute set node2 master-r0=77
configure systole attribute set node3 master-r0=64
configure systole maintenance on node2
idle: undeploy node3
then +3ms: fail node1 r0 half-stop 1
idle: fail node3 r0 stop 1
idle: root@node3$ systole resource update r0 size=7
operation: fail node1 r0 half-stop 1
idle: root@node2$ systole resource update r0 colour=2 --safe
then +1ms: root@node2$ systole maintenance off node2
then +1ms: repair node3
then +2661ms: root@node3$ systole constraint location r0-clone prefers node2=100
then +3ms: fail node1 r0 promote 5
idle: root@node1$ systole resource update r0 size=8
