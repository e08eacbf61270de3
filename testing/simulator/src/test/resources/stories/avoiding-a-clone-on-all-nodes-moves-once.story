# The node that a service gets does not depend on the numbers of the instances that it would rather avoid.
seed 1
setup voters 2
setup slow-agents node1 start
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s clone
configure resource create r1 ocf:sim:Service op monitor interval=4s clone
configure constraint colocation r1-clone with r0-clone INFINITY
configure constraint location r1-clone prefers node1=INFINITY
configure resource create r3 ocf:sim:Service op monitor interval=4s
configure constraint colocation r3 with r0-clone -100
configure constraint location r3 prefers node1=50
idle: root@node2$ systole standby node1
idle: root@node1$ systole online node1
