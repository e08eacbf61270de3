# A requested switch-on is repeated by another node if its executor is lost.
seed 169486628000328
setup scopes true
setup spares 1
setup voters 3
setup witness node3
setup workers 2
configure stonith create power simulated login=admin password=right-0 meta migration-threshold=3
configure property set no-quorum-policy=freeze
configure property set start-failure-is-fatal=false
configure resource defaults migration-threshold=4
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true priority=7
configure constraint location r0 prefers node6=500
configure resource create r1 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted on-fail=demote promotable interleave=true
configure constraint order r0 then r1-clone symmetrical=false
configure constraint ticket site r1-clone loss-policy=stop
configure constraint location r1-clone prefers node6=100 resource-discovery=exclusive
configure resource create r2 ocf:sim:Service op monitor interval=4s meta allow-migrate=true failure-timeout=30s
configure constraint colocation r2 with Promoted r1-clone INFINITY
configure constraint location r2 prefers node6=500
configure constraint location r2 prefers node6=100 resource-discovery=exclusive
configure resource create r3 ocf:sim:Service op monitor interval=4s on-fail=standby op monitor interval=3s role=Promoted on-fail=block op stop on-fail=block meta allow-migrate=true migration-threshold=1 priority=5 promotable interleave=true
configure systole attribute set node1 master-r3=88
configure systole attribute set node2 master-r3=29
configure systole attribute set node3 master-r3=81
configure systole attribute set node6 master-r3=14
configure systole attribute set node7 master-r3=36
configure constraint order r0 then r3-clone
configure constraint location r3-clone prefers node6=0 resource-discovery=exclusive
configure constraint location r3-clone prefers node7=100 resource-discovery=exclusive
configure crm_resource -r r0 --utilization -p cpu -v 1
configure crm_resource -r r1 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 4
configure crm_attribute -N node2 -z -n cpu -v 6
configure crm_attribute -N node3 -z -n cpu -v 6
configure crm_attribute -N node6 -z -n cpu -v 2
configure crm_attribute -N node7 -z -n cpu -v 4
configure systole property set placement-strategy=minimal
configure systole ticket grant site --force
idle: reset node1 node2 node3 node6 node7
then +10ms: root@node2$ systole standby node7 --wait
then +1ms: kill node3
then +3326ms: root@node3$ systole ticket revoke site --force --yes
operation +21ms: root@node1$ systole fence on node6
then: root@node3$ crm_standby -v on -N node1
then +15ms: root@node1$ systole ticket revoke site --force --yes --wait
then +4ms: root@node2$ systole maintenance on node=node6
then: power-cut node1
