# After the hold, a refresh that names no node does not make "not installed" count as stopped.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: root@node2$ systole maintenance on
idle: move-by-hand node3 r0
idle: remove-program node3 r0
idle: root@node2$ systole maintenance off --yes
idle: root@node2$ systole resource refresh r0
idle: repair node3
