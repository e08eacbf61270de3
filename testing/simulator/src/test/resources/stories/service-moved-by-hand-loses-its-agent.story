# A missing agent does not count as stopped while a service that ran before the hold is found nowhere else.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: root@node2$ systole maintenance on
idle: move-by-hand node3 r0
idle: undeploy node3
idle: root@node2$ systole maintenance off --yes
idle: repair node3
