# A live migration does not begin before its target is unfenced.
seed 900163
setup agent-ms 200
setup plan-ms 4
configure stonith create storage san pcmk_host_check=dynamic-list meta provides=unfencing migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 priority=9
configure resource create r2 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 priority=9
configure constraint location r2 prefers node1=500
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r2 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 4
configure crm_attribute -N node2 -z -n cpu -v 6
idle: root@node1$ systole fence node1
