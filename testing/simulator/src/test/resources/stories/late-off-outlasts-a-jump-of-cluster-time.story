# Cluster time jumps after an outage. That must not end the wait for an `off` that a device may still execute.
seed 27040000298
setup boot-ms 30000
setup spares 1
setup switch-ms 12000
setup watchdog-s 20
setup witness node3
configure property set stonith-watchdog-timeout=-1
configure stonith create bmc-node1 simulated pcmk_host_list=node1 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 meta migration-threshold=3 ;; stonith create bmc-node3 simulated pcmk_host_list=node3 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 login=admin password=right-0 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_list=node1,node2,node3,node10 login=admin password=right-0 meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node3 bmc-node3 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node10 power
configure resource create r0a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint order r0 then r1
configure constraint colocation r1 with r0 INFINITY
configure systole standby node3
idle: root@node2$ crm_resource -r r1 --refresh
probe +27ms: root@node1$ systole rebalance
then: root@node1$ crm_standby -v on -N node1
then +3ms: root@node1$ crm_resource -r r1 --refresh
probe +1ms: crash node2 r0b 1
idle: root@node2$ systole online node1
then +8ms: root@node2$ systole resource refresh r1 node=node1
then +17ms: root@node2$ crm_resource -r r1 --refresh
then +22ms: root@node1$ systole drain node3
idle: root@node2$ systole drain node2
operation +5ms: repair node3
idle: root@node3$ systole drain node1
operation +1ms: root@node1$ systole fence off node2
fencing #2 +6ms: switch-on node2
then +830ms: repair node1 node2
then +1048ms: kill node1
then +209ms: root@node2$ systole online node3
then: root@node3$ systole drain node2
