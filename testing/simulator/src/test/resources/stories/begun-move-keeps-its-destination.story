# A group that has stopped for a move keeps its capacity on the destination against one with stopped members.
seed 35
setup agent-ms 200
configure stonith create power simulated pcmk_host_check=none
configure resource defaults resource-stickiness=200
configure resource create r0a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure resource create r1a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s --group r1
configure resource create r1c ocf:sim:Service op monitor interval=4s --group r1
configure resource create r2a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r2
configure resource create r3a ocf:sim:Service op monitor interval=4s --group r3
configure resource create r3b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r3
configure resource create r3c ocf:sim:Service op monitor interval=4s --group r3
configure constraint location r2 prefers node1=700
configure crm_resource -r r0a --utilization -p cpu -v 1
configure crm_resource -r r0b --utilization -p cpu -v 2
configure crm_resource -r r0c --utilization -p cpu -v 1
configure crm_resource -r r1a --utilization -p cpu -v 2
configure crm_resource -r r1b --utilization -p cpu -v 2
configure crm_resource -r r1c --utilization -p cpu -v 1
configure crm_resource -r r2a --utilization -p cpu -v 2
configure crm_resource -r r3a --utilization -p cpu -v 2
configure crm_resource -r r3b --utilization -p cpu -v 1
configure crm_resource -r r3c --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 5
configure crm_attribute -N node2 -z -n cpu -v 8
configure crm_attribute -N node3 -z -n cpu -v 4
configure systole property set placement-strategy=utilization
idle: root@node1$ systole constraint location r1 prefers node2
idle: root@node2$ systole online node1 --yes
idle: root@node1$ systole resource move r2 node2
