# The only voter restarts before its new witness has started. A witness is never fenced.
seed 1
setup voters 1
setup spares 1
configure stonith create power simulated pcmk_host_list=node1
configure resource create web ocf:sim:Service op monitor interval=4s
idle: join node10 witness
idle: reset node1
