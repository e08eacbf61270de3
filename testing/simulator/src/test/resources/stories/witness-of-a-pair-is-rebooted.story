# The takeover from a witness that is one of a pair switches it on again.
seed 5
setup voters 2
configure stonith create power simulated pcmk_host_list=node1,node2
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node2$ systole fence off node1
idle: root@node2$ systole witness node1
idle: root@node2$ systole fence on node1
idle: kill node1
