# A group that has begun to move still chooses before one that starts on the same node, so the move is not undone.
seed 27050000027
setup agent-ms 200
configure stonith create storage san pcmk_host_check=none meta provides=unfencing migration-threshold=3
configure resource defaults resource-stickiness=200
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=fence clone ordered=true
configure constraint location r0-clone prefers node1=-INFINITY
configure resource create r1a ocf:sim:Service op monitor interval=4s op stop on-fail=block --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s op stop on-fail=block --group r1
configure constraint colocation r1 with r0-clone -INFINITY
configure resource create r2b ocf:sim:Service op monitor interval=4s op start on-fail=standby --group r2
configure resource create r3a ocf:sim:Service op monitor interval=4s op stop on-fail=block --group r3
configure constraint order r2 then r3 kind=Optional
configure constraint colocation set r2 r3
configure constraint location r3 prefers node1=INFINITY
configure crm_resource -r r1a --utilization -p cpu -v 2
configure crm_resource -r r1b --utilization -p cpu -v 2
configure crm_resource -r r2b --utilization -p cpu -v 1
configure crm_resource -r r3a --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 5
configure crm_attribute -N node3 -z -n cpu -v 4
configure systole property set placement-strategy=balanced
idle: root@node3$ crm_standby -v on -N node1
idle: root@node1$ systole online node1 --yes
