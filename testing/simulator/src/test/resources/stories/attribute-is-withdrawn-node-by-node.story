# A forecast cannot know which node loses a ping attribute first.
seed 169486628000306
setup boot-ms 30000
setup deadtime-ms 1000
setup slow-agents node1 stop
setup spares 1
setup voters 3
setup witness node3
configure stonith create vm-node1 simulated pcmk_host_list=node1 meta migration-threshold=3
configure stonith create vm-node2 simulated pcmk_host_list=node2 pcmk_delay_base=node1:5s pcmk_action_limit=-1 meta migration-threshold=3
configure stonith create vm-node3 simulated pcmk_host_list=node3 login=admin password=right-0 pcmk_delay_base=2s pcmk_action_limit=-1 meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure property set priority-fencing-delay=16s
configure property set no-quorum-grace=0
configure resource create ping ocf:sim:Ping op monitor interval=4s on-fail=block op stop on-fail=block meta migration-threshold=1 priority=7 clone
configure resource create r0a ocf:sim:Service op monitor interval=4s on-fail=ignore --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s on-fail=block meta priority=7 --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s on-fail=ignore op start on-fail=fence meta priority=4 --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=restart meta priority=5
configure constraint order r0 then r1
configure constraint colocation r1 with r0 INFINITY
configure constraint location r1 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r2a ocf:sim:Service op monitor interval=4s op start on-fail=standby meta priority=9 --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s on-fail=ignore meta failure-timeout=30s priority=5 --group r2
configure resource create r2c ocf:sim:Service op monitor interval=4s meta migration-threshold=3 --group r2
configure constraint order r1 then r2
configure constraint colocation r2 with r1 INFINITY
configure resource create r3 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted op start on-fail=standby meta failure-timeout=30s priority=9 promotable interleave=true ordered=true
configure systole attribute set node1 master-r3=87
configure systole attribute set node2 master-r3=81
configure systole attribute set node3 master-r3=57
configure constraint order r0 then r3-clone
configure resource create r4 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta priority=1 clone ordered=true
configure constraint location r4-clone rule score=-INFINITY not_defined pingd or pingd lt 1
configure crm_resource -r r0a --utilization -p cpu -v 2
configure crm_resource -r r0b --utilization -p cpu -v 1
configure crm_resource -r r0c --utilization -p cpu -v 1
configure crm_resource -r r2a --utilization -p cpu -v 1
configure crm_resource -r r2b --utilization -p cpu -v 2
configure crm_resource -r r3 --utilization -p cpu -v 2
configure crm_resource -r r4 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 6
configure crm_attribute -N node2 -z -n cpu -v 4
configure crm_attribute -N node3 -z -n cpu -v 5
configure systole property set placement-strategy=minimal
configure systole standby node2
idle: root@node1$ systole online node2 --yes
then: slow-devices 4000
then +757ms: slow-devices 4000
idle: slow-devices 300
then +626ms: slow-devices 300
then +242ms: root@node3$ crm_resource -r r2a --meta -p target-role -v Stopped --safe
idle: power-cut node1 node2
then: repair node1 node2
idle: root@node3$ crm_resource -r r3-clone --move -N node2
idle: root@node2$ crm_resource -r r4-clone --move -N node1
idle: root@node1$ systole resource clear r4-clone --yes
idle: root@node2$ systole resource enable r2a --yes
operation #3 +14ms: power-cut node1 node1
idle: power-cut node2 node1
idle: root@node3$ systole resource disable r0c
then +29ms: repair node1
then +1ms: root@node3$ systole drain --all --dry-run
idle: root@node3$ systole drain node3
idle: root@node1$ systole drain node3
idle: repair node2 node3
idle: root@node2$ systole resource enable r0c --yes
idle: root@node2$ crm_resource -r r0 --move -N node3
idle: root@node3$ systole move r1 node2
idle: root@node2$ crm_resource -r r3-clone --move -N node3 --safe
idle: root@node3$ crm_resource -r ping-clone --meta -p target-role -v Stopped
