# The copy was seen before the fencing, so it stays out although the real worker has displaced it from the view.
seed 926251547000111
setup boot-ms 8000
setup plan-ms 300
setup scopes true
setup spares 1
setup switch-ms 12000
setup voters 3
setup workers 2
setup workers-key true
configure stonith create bmc-node1 simulated pcmk_host_list=node1 meta migration-threshold=3 ;; stonith create bmc-node2 simulated pcmk_host_list=node2 meta migration-threshold=3 ;; stonith create bmc-node3 simulated pcmk_host_list=node3 meta migration-threshold=3 ;; stonith create bmc-node6 simulated pcmk_host_list=node6 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create bmc-node7 simulated pcmk_host_list=node7 login=admin password=right-0 pcmk_delay_max=10s meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 login=admin password=right-0 pcmk_delay_max=10s pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=none login=admin password=right-0 meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node2 bmc-node2 ;; stonith level add 1 node3 bmc-node3 ;; stonith level add 1 node6 bmc-node6 ;; stonith level add 1 node7 bmc-node7 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node6 power ;; stonith level add 2 node7 power ;; stonith level add 2 node10 power
configure property set priority-fencing-delay=18s
configure property set no-quorum-grace=0
configure resource defaults resource-stickiness=INFINITY
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=block
configure constraint location r0 prefers node6=0 resource-discovery=exclusive
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=fence
configure constraint colocation r1 with r0 -100
configure constraint location r1 prefers node6=100 resource-discovery=exclusive
idle: reset-diskless node6 0
then +847ms: copy node6 same
