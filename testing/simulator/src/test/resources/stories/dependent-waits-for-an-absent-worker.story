# After the only voter restarts, nothing starts after a resource that is only recorded as running on an absent worker.
seed 16694000330
setup spares 1
setup voters 1
setup workers 2
configure stonith create storage san pcmk_host_list=node1,node6,node7,node10 meta provides=unfencing migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=stop meta migration-threshold=3 failure-timeout=30s
configure resource create r1 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta migration-threshold=2 failure-timeout=30s
configure constraint order set r0 r1
idle: power-cut node1
idle: repair node1 node6
then +129ms: isolate node6
