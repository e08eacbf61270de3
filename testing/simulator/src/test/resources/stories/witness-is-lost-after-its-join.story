# A witness is lost before it has published its role. No device covers it, and it must not block a recovery.
seed 1
setup voters 3
setup witness node3
configure stonith create power simulated pcmk_host_list=node1,node2
configure resource create web ocf:sim:Service op monitor interval=4s
idle: power-cut node3
idle: power-cut-after-join node3 0
then: repair node3
