# The forecast elected another leader, and sent it the request before its barrier.
seed 33000000471
setup agent-ms 1500
setup boot-ms 8000
setup plan-ms 300
setup slow-agents node1 start
setup spares 1
setup voters 4
setup watchdog-s 10
setup workers 1
configure property set stonith-watchdog-timeout=70s
configure property set no-quorum-policy=demote
configure property set auto-tie-breaker=true
configure property set last-man-standing=true
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 rule score=300 rack eq b
configure resource create r1a ocf:sim:Service op monitor interval=4s op stop on-fail=block --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true --group r1
configure constraint location r1 rule score=300 rack eq b
idle: root@node4$ crm_resource -r r1 --move -N node6
operation #3 +45ms: root@node6$ systole move r0 node4 --expect=fresh
idle: root@node4$ crm_resource -r r0 --restart
idle: root@node4$ systole resource clear r1 --yes
idle: root@node2$ systole resource restart r0 --safe
idle: root@node3$ systole resource restart r1b
operation +1ms: power-cut node3
then +34ms: repair node3
idle: root@node3$ systole resource fail r1b node6
idle: root@node2$ crm_resource -r r1 --move -N node6 --safe
idle: root@node6$ systole drain node6
idle: root@node2$ systole drain node3
