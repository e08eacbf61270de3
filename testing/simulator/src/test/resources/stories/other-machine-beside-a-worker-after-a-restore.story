# The copy connected first and kept the name, but could not join because the real worker runs resources.
seed 28023000163
setup workers 2
setup workers-key true
configure stonith create feed-a simulated pcmk_host_check=none meta migration-threshold=3 ;; stonith create feed-b simulated pcmk_host_check=none meta migration-threshold=3 ;; stonith level add 1 node1 feed-a feed-b ;; stonith level add 1 node2 feed-a feed-b ;; stonith level add 1 node3 feed-a feed-b ;; stonith level add 1 node6 feed-a feed-b ;; stonith level add 1 node7 feed-a feed-b ;; stonith level add 1 node10 feed-a feed-b
configure resource create ping ocf:sim:Ping op monitor interval=4s clone
idle: copy node6 other
idle: restore-voters
