# After a failed attempt, the fencing of a worker that must be fenced before it joins goes on with the next level.
seed 27020000470
setup boot-ms 8000
setup workers 2
configure stonith create dead simulated pcmk_host_check=none pcmk_delay_base=2s meta migration-threshold=3 ;; stonith create power simulated meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node3 dead ;; stonith level add 1 node6 dead ;; stonith level add 1 node7 dead ;; stonith level add 1 node10 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node6 power ;; stonith level add 2 node7 power ;; stonith level add 2 node10 power
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 failure-timeout=30s
idle: root@node3$ systole resource create n3 ocf:sim:Service op monitor interval=4s
idle: reset node6
