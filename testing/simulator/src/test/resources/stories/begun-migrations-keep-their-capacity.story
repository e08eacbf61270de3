# Two groups swap nodes. The member that has stopped for the move does not make the next plan undo the migrations.
seed 27050000322
setup spares 1
configure stonith create bmc-node1 simulated pcmk_host_list=node1 login=admin password=right-0 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 meta migration-threshold=3 ;; stonith create bmc-node3 simulated pcmk_host_list=node3 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list pcmk_delay_max=10s meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node3 bmc-node3 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node10 power
configure resource defaults resource-stickiness=200
configure resource create r0a ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 failure-timeout=30s priority=2 --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 failure-timeout=30s priority=5 --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 failure-timeout=30s
configure resource create r3a ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 failure-timeout=30s --group r3
configure resource create r3b ocf:sim:Service op monitor interval=4s meta migration-threshold=2 --group r3
configure constraint colocation r3 with r1 INFINITY
configure crm_resource -r r0b --utilization -p cpu -v 1
configure crm_resource -r r0c --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 1
configure crm_resource -r r3a --utilization -p cpu -v 2
configure crm_resource -r r3b --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 6
configure crm_attribute -N node3 -z -n cpu -v 5
configure systole property set placement-strategy=balanced
idle: root@node1$ systole resource move r1 node1
