# A refresh during a live migration does not restart the resource.
seed 27040000304
setup plan-ms 300
setup spares 1
configure stonith create bmc-node1 simulated pcmk_host_list=node1 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 login=admin password=right-0 meta migration-threshold=3 ;; stonith create bmc-node3 simulated pcmk_host_list=node3 login=admin password=right-0 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=none pcmk_delay_base=node2:15s meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node3 bmc-node3 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node10 power
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=standby op stop on-fail=block meta allow-migrate=true
idle: root@node3$ crm_resource -r r0 --ban -N node3
operation #3 +2ms: root@node2$ crm_resource -r r0 --ban -N node3
idle: root@node3$ systole standby node1
operation +2ms: root@node1$ systole resource refresh r0
