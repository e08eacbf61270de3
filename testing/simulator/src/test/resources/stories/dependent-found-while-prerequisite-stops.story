# A probe found r1 while the crashed r0 was stopping, and r0 started again before r1 had stopped.
seed 33000000648
setup agent-ms 200
setup deadtime-ms 1000
setup spares 2
setup voters 1
setup workers 2
setup workers-key true
configure stonith create vm-node1 simulated pcmk_host_list=node1 meta migration-threshold=3
configure stonith create vm-node6 simulated pcmk_host_list=node6 meta migration-threshold=3
configure stonith create vm-node7 simulated pcmk_host_list=node7 pcmk_delay_base=node2:15s meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure stonith create vm-node11 simulated pcmk_host_list=node11 meta migration-threshold=3
configure resource create ping ocf:sim:Ping op monitor interval=4s clone
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node1=500
configure constraint location r0 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true clone ordered=true clone-max=1
configure constraint order r0 then r1-clone
configure constraint location r1-clone prefers node6=-INFINITY
configure constraint location r1-clone rule score=-INFINITY not_defined pingd or pingd lt 1
idle: root@node1$ systole resource refresh r1-clone node=node7 --wait
probe: crash node1 r0 1
