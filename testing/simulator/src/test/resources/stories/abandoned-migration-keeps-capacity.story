# A migration that the next plan abandons uses capacity on its target until it is stopped there.
seed 27030000647
setup boot-ms 30000
configure property set stonith-watchdog-timeout=-1
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=1 failure-timeout=30s priority=6
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 failure-timeout=30s priority=5
configure constraint colocation r1 with r0 INFINITY
configure resource create r2a ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 failure-timeout=30s --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 failure-timeout=30s priority=3 --group r2
configure resource create r2c ocf:sim:Service op monitor interval=4s meta migration-threshold=1 priority=7 --group r2
configure resource create r3 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=1 priority=8
configure constraint colocation r3 with r0 100
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 2
configure crm_resource -r r2a --utilization -p cpu -v 1
configure crm_resource -r r2b --utilization -p cpu -v 2
configure crm_resource -r r3 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 4
configure crm_attribute -N node3 -z -n cpu -v 4
configure systole property set placement-strategy=utilization
idle: shut-down node1
idle: repair node1 node3
