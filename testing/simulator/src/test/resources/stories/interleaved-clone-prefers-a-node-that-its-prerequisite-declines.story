# An optional colocation does not bring the prerequisite to the preferred node, so the instance stays.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s clone interleave=true clone-max=1
configure constraint location r0-clone prefers node2=5000
configure resource create r1 ocf:sim:Service op monitor interval=4s clone interleave=true clone-max=1
configure constraint location r1-clone prefers node2=10
configure constraint order r0-clone then r1-clone symmetrical=false
configure constraint colocation r0-clone with r1-clone 10
idle: root@node1$ systole constraint location r1-clone prefers node1=3000
