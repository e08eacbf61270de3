# The end of a hold does not swap the roles of a promotable clone.
seed 681789694000268
setup agent-ms 200
setup boot-ms 8000
setup spares 1
setup voters 3
setup watchdog-s 20
setup workers-key true
configure property set stonith-watchdog-timeout=-1
configure property set no-quorum-policy=suicide
configure property set no-quorum-grace=0
configure resource defaults resource-stickiness=INFINITY
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted meta migration-threshold=1 failure-timeout=30s promotable interleave=true ordered=true notify=true
configure constraint location r0-clone prefers node1=INFINITY
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true failure-timeout=30s
configure constraint colocation r1 with Promoted r0-clone -INFINITY
configure constraint location r1 prefers node3=500
configure resource create r2 ocf:sim:Service op monitor interval=4s on-fail=stop op monitor interval=3s role=Promoted meta allow-migrate=true migration-threshold=1 failure-timeout=30s promotable interleave=true ordered=true
configure systole attribute set node1 master-r2=10
configure systole attribute set node2 master-r2=47
configure systole attribute set node3 master-r2=81
configure constraint order r1 then r2-clone symmetrical=false
configure constraint location r2-clone prefers node2=500
configure resource create r3 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 failure-timeout=30s
configure constraint colocation r3 with r1 100
idle: root@node2$ systole standby node1
idle: root@node1$ crm_resource -r r0-clone --refresh
idle: root@node2$ systole standby node1
idle: root@node1$ systole standby node2
idle: root@node3$ systole resource restart r0
idle: root@node3$ systole resource restart r0-clone
idle: root@node3$ systole online node1 --yes --expect=fresh
idle: root@node1$ systole maintenance on
idle: root@node1$ systole maintenance off --yes
