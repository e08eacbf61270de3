# An operator's request is executed although no resource is managed.
seed 1
setup voters 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource defaults is-managed=false
idle: root@node1$ systole fence node2
