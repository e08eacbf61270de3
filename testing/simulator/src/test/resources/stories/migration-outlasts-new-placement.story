# A live migration is completed although an attribute changes the best placement meanwhile.
seed 28021000279
setup agent-ms 1500
setup deadtime-ms 7000
setup plan-ms 300
setup spares 2
setup switch-ms 1500
setup voters 3
setup witness node3
configure stonith create power simulated pcmk_host_check=dynamic-list pcmk_action_limit=-1 meta migration-threshold=3
configure property set no-quorum-policy=suicide
configure property set no-quorum-grace=0
configure property set start-failure-is-fatal=false
configure resource defaults migration-threshold=4
configure resource create ping ocf:sim:Ping op monitor interval=4s meta migration-threshold=1 failure-timeout=30s priority=7 clone
configure resource create r0 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted meta allow-migrate=true migration-threshold=3 failure-timeout=30s promotable interleave=true
configure systole attribute set node1 master-r0=20
configure systole attribute set node2 master-r0=93
configure systole attribute set node3 master-r0=9
configure constraint location r0-clone rule score=-INFINITY role=Promoted not_defined pingd or pingd lt 1
configure resource create r1 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted op stop on-fail=block meta allow-migrate=true migration-threshold=2 failure-timeout=30s promotable
configure systole attribute set node1 master-r1=13
configure systole attribute set node2 master-r1=58
configure systole attribute set node3 master-r1=43
configure constraint colocation r1-clone with r0-clone -INFINITY
configure resource create r2 ocf:sim:Service op monitor interval=4s on-fail=block meta allow-migrate=true migration-threshold=3 failure-timeout=30s
configure constraint colocation r2 with Promoted r1-clone -INFINITY
configure resource create r3 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true migration-threshold=1 failure-timeout=30s
configure constraint colocation r3 with r0-clone INFINITY
configure constraint location r3 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r4 ocf:sim:Service op monitor interval=4s meta migration-threshold=2 failure-timeout=30s
configure constraint colocation r4 with r2 -100
configure constraint location r4 rule score=-INFINITY not_defined pingd or pingd lt 1
configure crm_resource -r r0 --utilization -p cpu -v 1
configure crm_resource -r r1 --utilization -p cpu -v 2
configure crm_resource -r r2 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 5
configure crm_attribute -N node2 -z -n cpu -v 2
configure crm_attribute -N node3 -z -n cpu -v 2
configure systole property set placement-strategy=balanced
configure systole maintenance on node2
idle: root@node2$ crm_resource -r ping --restart
idle: root@node1$ systole resource refresh ping
probe +1ms: root@node1$ systole maintenance off node2 --yes
