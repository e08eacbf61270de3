# A rollback to a version without the group keeps its members disabled.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole group create both disk web
idle: root@node1$ systole resource disable both
idle: root@node1$ systole maintenance on node2
idle: root@node2$ systole config rollback 0.2 --yes
