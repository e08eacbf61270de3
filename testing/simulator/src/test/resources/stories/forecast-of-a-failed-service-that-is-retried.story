# The forecast says that r1, which has failed on the lost node, may be retried on the other one.
seed 786511632000409
setup spares 1
setup voters 2
configure stonith create bmc-node1 simulated pcmk_host_list=node1 login=admin password=right-0 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_list=node1,node2,node10 meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node10 power
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=ignore op stop on-fail=block
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=fence op stop on-fail=block op start on-fail=fence
configure constraint order r0 then r1
configure crm_attribute -N node1 -z -n cpu -v 2
configure systole property set placement-strategy=balanced
idle: root@node2$ systole reboot --timeout 15 -- false
idle: remove-program node1 r1
idle: repair node1
idle: root@node2$ systole reboot --timeout 15
idle: remove-program node1 r1
idle: remove-program node2 r1
idle: repair node1 node2
idle: power-cut node2
