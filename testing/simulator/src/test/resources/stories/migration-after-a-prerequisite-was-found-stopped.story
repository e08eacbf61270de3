# A dependent that has to move is migrated after its prerequisite has started, and needs no restart.
seed 9597969
setup agent-ms 200
setup boot-ms 30000
setup deadtime-ms 20000
setup spares 1
setup switch-ms 1500
setup voters 3
configure stonith create storage san pcmk_host_list=node1,node2,node3,node10 meta provides=unfencing migration-threshold=3
configure property set no-quorum-policy=freeze
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=fence meta allow-migrate=true
configure constraint location r0 prefers node3=500
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=standby op stop on-fail=block meta allow-migrate=true
configure constraint order r0 then r1
idle: root@node1$ systole resource refresh r0
probe +15ms: root@node3$ systole standby node2 --expect=fresh
then +6ms: root@node2$ crm_standby -v on -N node2
then +9ms: root@node1$ systole standby node3
then +2ms: root@node3$ crm_standby -v on -N node2
then: root@node2$ systole resource refresh r0 node=node1
then +38ms: crash node3 r0 1
then +9ms: root@node3$ systole standby node2
