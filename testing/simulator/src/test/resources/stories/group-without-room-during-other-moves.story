# The first plan has no room for r3, and the node that it then gets depends on when the next plans are made.
seed 33000000244
setup agent-ms 200
setup deadtime-ms 1000
setup slow-agents node2 promote demote
setup spares 1
setup switch-ms 1500
setup voters 4
setup watchdog-s 20
configure property set stonith-watchdog-timeout=70s
configure property set no-quorum-policy=demote
configure resource defaults resource-stickiness=INFINITY
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure resource create r1 ocf:sim:Service op monitor interval=4s meta migration-threshold=2
configure constraint order r0 then r1
configure constraint colocation r1 with r0 INFINITY
configure resource create r2 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted op stop on-fail=block meta allow-migrate=true migration-threshold=2 promotable interleave=true ordered=true clone-max=1
configure systole attribute set node1 master-r2=36
configure systole attribute set node2 master-r2=17
configure systole attribute set node3 master-r2=33
configure systole attribute set node4 master-r2=78
configure resource create r3a ocf:sim:Service op monitor interval=4s meta migration-threshold=1 --group r3
configure resource create r3b ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=1 priority=1 --group r3
configure resource create r3c ocf:sim:Service op monitor interval=4s meta priority=5 --group r3
configure constraint order r1 then r3
configure resource create r4 ocf:sim:Service op monitor interval=4s meta migration-threshold=3
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 1
configure crm_resource -r r2 --utilization -p cpu -v 1
configure crm_resource -r r3a --utilization -p cpu -v 1
configure crm_resource -r r3b --utilization -p cpu -v 1
configure crm_resource -r r4 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 4
configure crm_attribute -N node2 -z -n cpu -v 4
configure crm_attribute -N node3 -z -n cpu -v 3
configure crm_attribute -N node4 -z -n cpu -v 2
configure systole property set placement-strategy=minimal
idle: power-cut node1 node4
fencing +106ms: repair node1 node4
idle: kill node4
then +3ms: root@node3$ systole resource meta r0 priority=5 --dry-run
then +2ms: root@node2$ systole resource ban r0 node3 --safe
idle: root@node3$ crm_resource -r r3 --ban -N node3
then +21ms: root@node3$ systole resource ban r3 node3 --wait
then +18ms: root@node3$ crm_resource -r r2-clone --ban -N node2 --dry-run
idle: root@node1$ systole resource ban r0 node3
idle: root@node3$ systole resource ban r0 node1
idle: root@node3$ systole resource ban r0 node2
idle: root@node2$ crm_resource -r r4 --ban -N node1
operation: root@node1$ crm_resource -r r0 --ban -N node3 --safe
then +21ms: root@node2$ systole resource ban r0 node1 --expect=fresh
operation #3: root@node3$ crm_resource -r r0 --ban -N node3
then +29ms: root@node3$ systole resource ban r0 node3
then: root@node3$ crm_resource -r r0 --ban -N node2
then +12ms: root@node2$ systole resource ban r0 node2 --safe
operation #3 +67ms: root@node2$ crm_resource -r r0 --ban -N node3 --safe
then +5ms: root@node3$ crm_resource -r r0 --ban -N node2
idle: root@node2$ systole resource ban r0 node2
operation +1ms: root@node2$ systole resource ban r0 node3
operation #3: root@node3$ crm_resource -r r1 --ban -N node3
idle: root@node3$ systole resource clear r1 --expect=fresh
then: root@node1$ systole resource clear r0
idle: root@node2$ systole resource clear r4 --yes
idle: root@node4$ systole resource clear r3 --yes
idle: root@node3$ systole reboot --timeout 30
idle: root@node2$ crm_resource -r r4 --ban -N node1 --safe
idle: root@node1$ systole resource ban r1 node1
