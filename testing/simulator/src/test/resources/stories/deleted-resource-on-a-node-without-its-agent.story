# The probe of the deleted resource waits for its agent, and is not repeated without end.
seed 786511632000413
setup voters 5
configure stonith create feed-a simulated pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create feed-b simulated pcmk_host_check=none meta migration-threshold=3 ;; stonith level add 1 node1 feed-a feed-b ;; stonith level add 1 node2 feed-a feed-b ;; stonith level add 1 node3 feed-a feed-b ;; stonith level add 1 node4 feed-a feed-b ;; stonith level add 1 node5 feed-a feed-b ;; stonith level add 1 node10 feed-a feed-b ;; stonith level add 1 node11 feed-a feed-b
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted meta priority=6 promotable interleave=true clone-max=1
configure resource create r1 ocf:sim:Service op monitor interval=4s meta priority=2
idle: undeploy node4
idle: root@node4$ systole resource refresh
idle: root@node4$ systole resource delete r0 --force
