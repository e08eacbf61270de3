# A forecast says that it does not know whether the retry of a failed service succeeds.
seed 28010000004
setup agent-ms 1500
setup plan-ms 300
setup spares 2
setup voters 1
configure stonith create bmc-node1 simulated pcmk_host_list=node1 meta migration-threshold=3 ;; stonith create bmc-node10 simulated pcmk_host_list=node10 meta migration-threshold=3 ;; stonith create bmc-node11 simulated pcmk_host_list=node11 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list login=admin password=right-0 pcmk_delay_base=2s meta migration-threshold=3 ;; stonith level add 1 node1 bmc-node1 ;; stonith level add 1 node10 bmc-node10 ;; stonith level add 1 node11 bmc-node11 ;; stonith level add 2 node1 power ;; stonith level add 2 node10 power ;; stonith level add 2 node11 power
configure property set priority-fencing-delay=18s
configure property set no-quorum-grace=0
configure resource defaults resource-stickiness=200
configure resource create ping ocf:sim:Ping op monitor interval=4s meta failure-timeout=30s clone
configure resource create r1a ocf:sim:Service op monitor interval=4s meta migration-threshold=1 failure-timeout=30s --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s meta migration-threshold=1 failure-timeout=30s --group r1
configure resource create r1c ocf:sim:Service op monitor interval=4s meta migration-threshold=1 --group r1
configure constraint location r1 prefers node1=INFINITY
configure constraint location r1 rule score=-INFINITY not_defined pingd or pingd lt 1
idle: root@node1$ systole resource fail r1b node1
