# When quorum returns, a start does not rely on a prerequisite that another node has stopped without quorum.
seed 2087
setup boot-ms 30000
setup deadtime-ms 1000
setup spares 1
setup voters 3
setup watchdog-s 20
setup workers-key true
configure stonith create power simulated meta migration-threshold=3
configure property set no-quorum-policy=demote
configure resource defaults resource-stickiness=1
configure resource create r0 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 failure-timeout=30s priority=8
configure resource create r1 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=standby meta failure-timeout=30s priority=7
configure constraint colocation r1 with r0 100
configure constraint location r1 prefers node3=50
configure constraint ticket site r1 loss-policy=stop
configure resource create r2 ocf:sim:Service op monitor interval=4s meta migration-threshold=1 failure-timeout=30s priority=3 clone
configure constraint order r1 then r2-clone
configure constraint location r2-clone prefers node3=INFINITY
configure constraint ticket site r2-clone loss-policy=stop
configure resource create r3 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 failure-timeout=30s priority=9
configure constraint location r3 prefers node1=-INFINITY
configure resource create r4 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta migration-threshold=1 priority=2
configure constraint order r0 then r4
configure constraint location r4 prefers node1=500
configure crm_resource -r r0 --utilization -p cpu -v 1
configure crm_resource -r r2 --utilization -p cpu -v 2
configure crm_resource -r r3 --utilization -p cpu -v 1
configure crm_resource -r r4 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 3
configure crm_attribute -N node2 -z -n cpu -v 4
configure crm_attribute -N node3 -z -n cpu -v 6
configure systole property set placement-strategy=minimal
configure systole ticket grant site --force
idle: isolate node1 node2
fencing +3020ms: unplug node1
fencing +1257ms: repair node1 node2 node3
join +118ms: root@node1$ systole ticket activate site
