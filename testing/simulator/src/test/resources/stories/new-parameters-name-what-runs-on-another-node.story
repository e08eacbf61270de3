# The other nodes are probed with the new parameters before the service starts with them.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service size=1 op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: start-by-hand node3 r0
then: root@node2$ systole resource update r0 size=2 --yes
