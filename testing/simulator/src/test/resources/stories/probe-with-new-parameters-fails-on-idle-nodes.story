# Neither a stop nor a fencing follows, because the service was stopped there.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service size=1 op monitor interval=4s
configure constraint location r0 prefers node1=50
idle: fail node3 r0 probe 1
then: fail node3 r0 stop 1
then: root@node2$ systole resource update r0 size=2 --yes
