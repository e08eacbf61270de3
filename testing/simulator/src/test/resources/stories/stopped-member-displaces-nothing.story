# The stopped member of a running group takes no capacity from a healthy service.
seed 16694000398
configure property set stonith-enabled=false
configure resource defaults resource-stickiness=1
configure resource create r0a ocf:sim:Service op monitor interval=4s --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure resource create r2a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r2
configure constraint order r1 then r2
configure resource create r3a ocf:sim:Service op monitor interval=4s --group r3
configure resource create r3b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r3
configure constraint location r3 prefers node3=-INFINITY
configure crm_resource -r r0a --utilization -p cpu -v 1
configure crm_resource -r r1 --utilization -p cpu -v 2
configure crm_resource -r r2a --utilization -p cpu -v 1
configure crm_resource -r r2b --utilization -p cpu -v 2
configure crm_resource -r r3a --utilization -p cpu -v 2
configure crm_resource -r r3b --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 2
configure crm_attribute -N node2 -z -n cpu -v 4
configure crm_attribute -N node3 -z -n cpu -v 6
configure systole property set placement-strategy=minimal
idle: root@node1$ systole standby node3
