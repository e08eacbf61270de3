# A node is about to join when the next fencing level begins to switch it off. Only one of the two may happen.
seed 27080000271
setup deadtime-ms 1000
setup slow-agents node1 promote demote
setup spares 1
setup switch-ms 12000
setup voters 2
setup workers-key true
configure stonith create dead simulated meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node10 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node10 power
configure property set priority-fencing-delay=16s
configure resource defaults resource-stickiness=INFINITY
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta migration-threshold=3 failure-timeout=30s
configure resource create r1 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted meta migration-threshold=2 failure-timeout=30s priority=5 promotable clone-max=2
configure systole attribute set node1 master-r1=44
configure systole attribute set node2 master-r1=40
configure constraint order r0 then r1-clone
configure crm_resource -r r0 --utilization -p cpu -v 1
configure crm_resource -r r1 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 2
configure crm_attribute -N node2 -z -n cpu -v 4
configure systole property set placement-strategy=minimal
idle: power-cut node1
fencing +52ms: root@node2$ systole drain node2
then +19ms: root@node2$ systole fence off node1 --no-wait
fencing +3908ms: repair node1
then +913ms: reset node2
then +1ms: root@node2$ systole resource defaults is-managed=false --safe
then +9ms: repair node1
then +89ms: shut-down node2
then +10ms: root@node1$ systole drain node1
operation +6ms: shut-down node2
then +1ms: fail node2 r0 promote 1
idle: root@node1$ systole fence off node2 --no-wait
then +18ms: repair node2
then: fail node2 r1 probe 1
