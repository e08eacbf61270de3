# The node of a move died, and the temporary constraint pinned the service for good.
seed 2
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s meta resource-stickiness=100
configure constraint location web prefers node1=50
idle: root@node3$ systole move web node2
operation: power-cut node3
