# The leader left before node1 had learned that it was drained, and its watchdog reset it.
seed 32000000013
setup boot-ms 8000
setup deadtime-ms 1000
setup slow-agents node1 start
setup spares 2
setup switch-ms 4000
setup voters 5
setup watchdog-s 10
setup workers-key true
configure property set stonith-watchdog-timeout=-1
configure property set auto-tie-breaker=true
configure property set last-man-standing=true
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure resource create r1 ocf:sim:Service op monitor interval=4s op stop on-fail=block
configure constraint location r1 rule score=300 rack eq b
idle: root@node3$ systole resource defaults is-managed=false
then +30ms: root@node4$ systole resource refresh r0 node=node5
idle: root@node1$ systole resource defaults is-managed=true --yes
idle: root@node1$ systole drain --all
