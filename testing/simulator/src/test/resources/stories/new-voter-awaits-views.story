# No voter loses quorum when a node is added while another voter is down.
seed 1000376
setup boot-ms 30000
setup slow-agents node1 probe
setup spares 1
setup watchdog-s 20
configure property set stonith-watchdog-timeout=-1
configure stonith create power simulated meta migration-threshold=3
configure resource defaults resource-stickiness=200
configure resource create ping ocf:sim:Ping op monitor interval=4s op stop on-fail=block meta migration-threshold=2 priority=4 clone
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=standby op start on-fail=standby meta priority=8
configure constraint location r0 prefers node2=500
configure constraint location r0 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r1 ocf:sim:Service op monitor interval=4s meta priority=8
configure constraint location r1 prefers node2=500
configure constraint location r1 rule score=-INFINITY not_defined pingd or pingd lt 1
configure crm_attribute -N node1 -z -n cpu -v 6
configure crm_attribute -N node2 -z -n cpu -v 4
configure crm_attribute -N node3 -z -n cpu -v 6
configure systole property set placement-strategy=minimal
idle: power-cut node2
idle: power-cut node1
fencing +190ms: repair node1 node2
probe +18ms: root@node1$ systole resource create n3 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole constraint location ping-clone prefers node1=INFINITY --safe
idle: root@node1$ systole constraint location r0 prefers node1=100
idle: power-cut node1
idle: root@node3$ systole witness node1 --safe
idle: join node10 voter
idle: repair node10
