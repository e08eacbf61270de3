# A resource chooses its node before those that are ordered after it, and that cannot run without it.
seed 1
configure property set stonith-enabled=false
setup voters 3
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node3=50
configure resource create r2 ocf:sim:Service op monitor interval=4s
configure constraint order r0 then r2
configure constraint location r2 prefers node1=50
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r2 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 2
configure crm_attribute -N node3 -z -n cpu -v 2
configure systole property set placement-strategy=minimal
idle: root@node2$ systole standby node3
idle: root@node2$ systole online node3
