# A node that an operator has switched off stays off when the last voter of two fences it again after a restart.
seed 1
setup voters 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole fence off node2
idle: power-cut node1
idle: repair node1
