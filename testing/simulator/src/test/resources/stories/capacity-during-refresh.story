# A start waits for the probe of a resource that may still use the node's capacity.
seed 424
setup agent-ms 1500
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s meta migration-threshold=1 priority=8
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 2
configure systole property set placement-strategy=balanced
idle: root@node1$ systole resource refresh r1 node=node1
then +59ms: root@node1$ crm_resource -r r1 --meta -p target-role -v Stopped
