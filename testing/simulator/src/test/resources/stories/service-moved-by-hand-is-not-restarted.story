# The end of the hold probes the former node too, so the service does not count as active on both.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: root@node2$ systole maintenance on
idle: root@node2$ systole constraint location r0 prefers node3=100
idle: move-by-hand node3 r0
idle: root@node2$ systole maintenance off --yes
