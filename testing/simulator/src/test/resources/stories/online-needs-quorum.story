# A node without quorum must not report that a node is not in standby.
seed 1
configure property set stonith-enabled=false
idle: isolate node3
idle: root@node1$ systole standby node2
idle: root@node3$ systole online node2
