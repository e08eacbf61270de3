# The witness stays away after a restore. It is never fenced, and nothing waits for it.
seed 1
setup voters 2
setup spares 1
configure stonith create power simulated pcmk_host_list=node1,node2
configure resource create web ocf:sim:Service op monitor interval=4s
idle: join node10 witness
idle: repair node10
idle: restore-voters
then +1ms: power-cut node10
