# A dependent waits for the start in progress of the clone's instance on its node, also while another cannot stop.
seed 52553154000481
setup agent-ms 1500
setup slow-agents node1 start
setup spares 1
setup switch-ms 4000
setup voters 3
setup watchdog-s 20
setup workers-key true
configure stonith create dead simulated pcmk_host_list=node1,node2,node3,node10 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list login=admin password=right-0 meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node3 dead ;; stonith level add 1 node10 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node10 power
configure property set no-quorum-grace=0
configure resource create ping ocf:sim:Ping op monitor interval=4s on-fail=restart op stop on-fail=block meta migration-threshold=3 clone
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=restart clone ordered=true
configure constraint location r0-clone prefers node3=500
configure constraint location r0-clone rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r1 ocf:sim:Service op monitor interval=4s meta migration-threshold=2 priority=1
configure constraint order r0-clone then r1
configure constraint colocation r1 with r0-clone INFINITY
configure constraint location r1 prefers node2=-INFINITY
configure constraint location r1 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r2 ocf:sim:Service op monitor interval=4s meta priority=3
configure constraint location r2 prefers node1=500
configure constraint location r2 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r3 ocf:sim:Service op monitor interval=4s on-fail=block op stop on-fail=block meta failure-timeout=30s clone
configure constraint order r0-clone then r3-clone
configure constraint colocation r3-clone with r0-clone INFINITY
configure constraint location r3-clone rule score=-INFINITY not_defined pingd or pingd lt 1
configure crm_resource -r r3 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 5
configure crm_attribute -N node2 -z -n cpu -v 2
configure crm_attribute -N node3 -z -n cpu -v 6
configure systole property set placement-strategy=utilization
idle: root@node1$ systole resource refresh r0-clone
then +5ms: root@node1$ systole resource fail ping node3
then: root@node1$ systole drain node1 --safe
then +4ms: root@node1$ systole resource refresh r2
probe +65ms: root@node1$ systole resource fail r2 node1
then +1ms: root@node1$ systole resource fail r2 node1
