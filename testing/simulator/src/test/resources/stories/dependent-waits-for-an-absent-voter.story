# After a cold start, nothing starts after a resource that is only recorded as running on an absent node.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure resource create r2 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node3=100
configure constraint location r1 prefers node1=100
configure constraint location r2 prefers node1=100
configure constraint order r0 then r1
idle: power-cut node1
then: power-cut node2
then: power-cut node3
then +5000ms: repair node1 node2
