# A pin ends a cycle in which a resource of a higher priority takes the capacity of its own prerequisite.
seed 4199
setup workers 3
configure stonith create power simulated pcmk_host_check=none login=admin password=right-0 meta migration-threshold=3
configure resource create r0a ocf:sim:Service op monitor interval=4s on-fail=block meta allow-migrate=true priority=9 --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta migration-threshold=1 failure-timeout=30s priority=9 --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 priority=7 --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true priority=5
configure constraint order r0 then r1
configure resource create r2a ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 priority=8 --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s on-fail=fence meta allow-migrate=true --group r2
configure resource create r2c ocf:sim:Service op monitor interval=4s on-fail=block op start on-fail=stop meta allow-migrate=true migration-threshold=2 priority=5 --group r2
configure constraint location r2 prefers node8=500
configure resource create r3 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted on-fail=demote op stop on-fail=block meta failure-timeout=30s priority=4 promotable interleave=true
configure constraint order r2 then r3-clone
configure constraint location r3-clone prefers node8=50
configure resource create r4 ocf:sim:Service op monitor interval=4s on-fail=standby meta allow-migrate=true migration-threshold=1 priority=3
configure constraint order promote r3-clone then r4
configure constraint colocation r4 with Promoted r3-clone INFINITY
configure crm_resource -r r2b --utilization -p cpu -v 1
configure crm_resource -r r2c --utilization -p cpu -v 1
configure crm_resource -r r3 --utilization -p cpu -v 1
configure crm_resource -r r4 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 6
configure crm_attribute -N node2 -z -n cpu -v 4
configure crm_attribute -N node8 -z -n cpu -v 4
configure systole property set placement-strategy=balanced
idle: wait 1
