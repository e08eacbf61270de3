# A plan that arrives after its probe was answered does not have that answer cleaned up.
seed 27010500068
setup agent-ms 200
setup boot-ms 30000
setup plan-ms 300
setup spares 2
setup voters 3
setup workers-key true
configure stonith create storage reservation pcmk_host_list=node1,node2,node3,node10,node11 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith level add 1 node1 storage power ;; stonith level add 1 node2 storage power ;; stonith level add 1 node3 storage power ;; stonith level add 1 node10 storage power ;; stonith level add 1 node11 storage power
configure property set batch-limit=1
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 failure-timeout=30s
configure constraint location r0 prefers node3=-INFINITY
configure resource create r1a ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=1 failure-timeout=30s --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s on-fail=ignore op start on-fail=block meta allow-migrate=true migration-threshold=1 --group r1
configure constraint colocation r1 with r0 100
configure resource create r2 ocf:sim:Service op monitor interval=4s op start on-fail=stop meta allow-migrate=true migration-threshold=1
idle: undeploy node1
then +43ms: kill node3
then +2ms: repair node1 node3
then +2741ms: reset node1
probe: undeploy node1
