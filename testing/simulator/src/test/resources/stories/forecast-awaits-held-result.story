# A forecast waits for a result that its coordinator holds back after it has proved its membership.
seed 28012000017
setup boot-ms 8000
setup plan-ms 300
setup spares 2
setup switch-ms 12000
setup voters 3
setup watchdog-s 10
setup witness node3
setup workers-key true
configure property set stonith-watchdog-timeout=-1
configure property set failure-retry=false
configure resource defaults resource-stickiness=200
configure resource create r0a ocf:sim:Service op monitor interval=4s --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=1 --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure clone create r0 ordered=true
configure constraint location r0-clone prefers node3=500
configure resource create r1a ocf:sim:Service op monitor interval=4s --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s meta allow-migrate=true failure-timeout=30s --group r1
configure clone create r1 ordered=true clone-max=2
configure constraint location r1-clone prefers node3=500
configure resource create r2a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 --group r2
configure resource create r2c ocf:sim:Service op monitor interval=4s meta migration-threshold=2 --group r2
configure constraint order r0-clone then r2
configure constraint colocation r2 with r0-clone INFINITY
configure constraint location r2 prefers node2=500
configure resource create r3 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted meta migration-threshold=3 failure-timeout=30s promotable interleave=true ordered=true
configure constraint order r2 then r3-clone
configure constraint location r3-clone prefers node3=50
configure resource create r4a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r4
configure resource create r4b ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=1 --group r4
configure constraint order r0-clone then r4
configure constraint location r4 prefers node3=500
idle: root@node2$ systole resource restart r0b
