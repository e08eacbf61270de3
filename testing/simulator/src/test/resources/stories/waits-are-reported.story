# Each wait is listed and ends: for a node that fails in maintenance, for a failover, and for initdead after an outage.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint order disk then web
configure constraint location disk prefers node3=50
idle: root@node1$ systole maintenance on
idle: power-cut node3
idle: root@node1$ systole maintenance off --yes
idle: repair node3
idle: power-cut node1 node2 node3
idle: repair node1
idle: repair node2
