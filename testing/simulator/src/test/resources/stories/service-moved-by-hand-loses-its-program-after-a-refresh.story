# "Not installed" does not count as stopped after a hold, even if the service is recorded as running nowhere.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: root@node2$ systole maintenance on
idle: move-by-hand node3 r0
idle: root@node2$ systole resource refresh r0 node=node1
idle: remove-program node3 r0
idle: root@node2$ systole maintenance off --yes
idle: repair node3
