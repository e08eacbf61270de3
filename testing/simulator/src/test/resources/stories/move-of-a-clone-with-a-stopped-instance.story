# The move waited for the instance that has no node.
seed 33000000032
setup boot-ms 8000
setup spares 1
setup switch-ms 12000
setup voters 1
setup workers 1
configure stonith create vm-node1 simulated pcmk_host_list=node1 login=admin password=right-0 meta migration-threshold=3
configure stonith create vm-node6 simulated pcmk_host_list=node6 login=admin password=right-0 meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: root@node1$ systole resource restart web-clone
operation +2ms: power-cut node6
then +200ms: root@node1$ systole move web-clone node1
then +1ms: hang-up node1
