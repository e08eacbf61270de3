# A witness operates no device, so another voter reads the worker's power.
seed 2
setup voters 3
setup witness node3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
idle: power-cut node2
idle: repair node2
idle: root@node1$ systole fence off node6 --yes
idle: copy node6 same
idle: wait 60
