# A preference moves no group to a node that has no room for the members that are running.
seed 168410621000058
setup spares 1
setup voters 3
setup workers 4
configure stonith create power simulated pcmk_host_check=dynamic-list meta migration-threshold=3
configure property set stonith-action=off
configure resource defaults resource-stickiness=1
configure resource create r0a ocf:sim:Service op monitor interval=4s meta priority=2 --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta priority=3 --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta priority=3 --group r0
configure constraint location r0 rule score=300 rack eq b
configure resource create r1a ocf:sim:Service op monitor interval=4s meta allow-migrate=true priority=8 --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s meta priority=2 --group r1
configure resource create r1c ocf:sim:Service op monitor interval=4s meta priority=6 --group r1
configure constraint colocation r1 with r0 100
configure crm_resource -r r0a --utilization -p cpu -v 2
configure crm_resource -r r0b --utilization -p cpu -v 1
configure crm_resource -r r0c --utilization -p cpu -v 2
configure crm_resource -r r1c --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 3
configure crm_attribute -N node2 -z -n cpu -v 3
configure crm_attribute -N node3 -z -n cpu -v 4
configure crm_attribute -N node6 -z -n cpu -v 2
configure crm_attribute -N node7 -z -n cpu -v 6
configure crm_attribute -N node8 -z -n cpu -v 3
configure crm_attribute -N node9 -z -n cpu -v 4
configure systole property set placement-strategy=minimal
configure systole maintenance on node2
idle: root@node9$ systole maintenance off node2 --yes
then +26ms: root@node8$ crm_standby -v on -N node2
idle: root@node2$ systole online node2 --yes
operation #2 +7ms: root@node2$ crm_resource -r r1 --cleanup
idle: root@node1$ crm_resource -r r0 --ban -N node8
idle: root@node8$ crm_resource -r r0 --ban -N node1
idle: root@node1$ systole resource clear r0 --expect=fresh
idle: root@node7$ crm_resource -r r1c --refresh
idle: root@node9$ crm_failcount -r r0 -D
idle: root@node6$ systole resource restart r0
idle: root@node3$ systole rebalance --safe
idle: root@node6$ systole resource restart r1
then +17ms: root@node7$ systole resource ban r1 node1
idle: root@node6$ crm_resource -r r0 --ban -N node1
idle: root@node1$ crm_resource -r r0 --ban -N node1
idle: root@node1$ crm_resource -r r0 --ban -N node7
idle: root@node7$ systole resource ban r0 node3
operation #3 +2ms: root@node3$ systole resource ban r0 node3
idle: root@node9$ systole resource ban r0 node2
idle: root@node2$ systole resource ban r0 node9
operation #2 +1ms: root@node3$ systole resource ban r0 node9 --expect=fresh
idle: root@node9$ crm_resource -r r1 --ban -N node3
idle: root@node3$ crm_resource -r r1 --ban -N node2
