# Maintenance mode ends while a node is absent only with --yes.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole maintenance on
idle: shut-down node2
idle: root@node1$ systole maintenance off --safe --yes
idle: root@node1$ systole maintenance off
idle: root@node3$ systole batch <<< property unset maintenance-mode
idle: root@node1$ systole maintenance off --yes
