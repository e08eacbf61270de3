# A resource without stickiness stays on its node when scores are equal, also with a placement strategy.
seed 670850886000087
setup witness node3
configure stonith create power simulated pcmk_host_check=dynamic-list pcmk_delay_base=node1:5s pcmk_delay_max=10s meta migration-threshold=3
configure resource create r0a ocf:sim:Service op monitor interval=4s meta migration-threshold=2 failure-timeout=30s priority=2 --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta migration-threshold=3 failure-timeout=30s priority=4 --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s op start on-fail=fence meta failure-timeout=30s priority=6
configure crm_resource -r r0a --utilization -p cpu -v 2
configure crm_resource -r r0b --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 1
configure crm_attribute -N node2 -z -n cpu -v 2
configure systole property set placement-strategy=utilization
idle: root@node3$ systole resource create n1 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole constraint location r1 prefers node2=100
idle: root@node1$ systole standby node1
idle: root@node3$ systole online node1
