# The first move cannot end while the second waits on the same thread, so it has not waited in vain.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure resource create db ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
configure constraint location db prefers node3=-INFINITY
idle: root@node1$ systole move web node3
operation +1ms: hang-up node1
then: root@node2$ systole move db node3
