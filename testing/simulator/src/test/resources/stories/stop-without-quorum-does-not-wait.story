# A node without quorum stops a resource, although one that is ordered after it runs on a node that it cannot reach.
seed 1
configure stonith create power simulated
configure resource create db ocf:sim:Service op monitor interval=4s
configure resource create app ocf:sim:Service op monitor interval=4s
configure constraint location db prefers node1=500
configure constraint location app prefers node2=500
configure constraint order db then app
idle: isolate node1 node3
idle: isolate node3
