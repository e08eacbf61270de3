# A node in maintenance is probed too, so the service is not started a second time.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service size=1 op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: root@node2$ systole maintenance on node=node3
idle: root@node2$ systole maintenance on
idle: move-by-hand node3 r0
then: root@node2$ systole maintenance off
