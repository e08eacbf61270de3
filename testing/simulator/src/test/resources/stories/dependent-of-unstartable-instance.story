# An instance does not start beside an instance of its primary that cannot start.
seed 27030000721
setup spares 1
setup voters 4
configure stonith create bmc-node1 simulated pcmk_host_list=node1 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 meta migration-threshold=3 ;; stonith create bmc-node3 simulated pcmk_host_list=node3 login=admin password=right-0 pcmk_delay_base=node1:5s meta migration-threshold=3 ;; stonith create bmc-node4 simulated pcmk_host_list=node4 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list login=admin password=right-0 meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node3 bmc-node3 ;; stonith level add 1 node4 bmc-node4 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node4 power ;; stonith level add 2 node10 power
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=block meta allow-migrate=true migration-threshold=2 failure-timeout=30s
configure resource create r2 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted meta migration-threshold=3 failure-timeout=30s priority=6 promotable ordered=true
configure constraint order r0 then r2-clone symmetrical=false
configure resource create r4 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted meta allow-migrate=true migration-threshold=1 failure-timeout=30s priority=7 promotable ordered=true
configure constraint order r2-clone then r4-clone
configure constraint colocation r4-clone with r2-clone INFINITY
configure systole maintenance on node3
idle: root@node4$ systole maintenance off node3
then +7ms: root@node4$ crm_resource -r r0 --restart
