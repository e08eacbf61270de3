# A wait on a worker must not end while the coordinator still postpones a shutdown, or has not planned a change.
seed 2
setup voters 3
setup workers 1
setup plan-ms 300
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s meta resource-stickiness=100
configure constraint location web prefers node1=50 node2=20
idle: root@node6$ systole standby node1 --wait
idle: root@node6$ systole drain node2 --wait
