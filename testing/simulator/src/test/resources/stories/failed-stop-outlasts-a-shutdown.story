# A stop that has failed half-way during a shutdown stays blocked when the node rejoins in the same boot.
seed 27010600463
setup spares 1
configure stonith create bmc-node1 simulated pcmk_host_list=node1 login=admin password=right-0 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 login=admin password=right-0 meta migration-threshold=3 ;; stonith create bmc-node3 simulated pcmk_host_list=node3 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_list=node1,node2,node3,node10 login=admin password=right-0 pcmk_delay_max=10s meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node3 bmc-node3 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node10 power
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=block meta failure-timeout=30s
configure resource create r1 ocf:sim:Stateful op monitor interval=4s on-fail=fence op monitor interval=3s role=Promoted meta migration-threshold=1 promotable interleave=true clone-max=2
configure constraint order r0 then r1-clone
configure systole maintenance on node3
idle: root@node1$ systole maintenance off node3 --safe
idle: shut-down node1 node2 node3
operation +50ms: fail node2 r0 half-stop 1
idle: repair node1 node2 node3
