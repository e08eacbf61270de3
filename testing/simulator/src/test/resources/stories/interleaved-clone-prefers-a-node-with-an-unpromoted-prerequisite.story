# Under an asymmetrical order, the instance is not stopped for a node on which its prerequisite is not promoted.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Stateful op monitor interval=4s promotable interleave=true
configure constraint location r0-clone prefers node2=INFINITY
configure constraint location r0-clone avoids node3
configure resource create r1 ocf:sim:Service op monitor interval=4s clone interleave=true clone-max=1
configure constraint location r1-clone prefers node2=10
configure constraint order promote r0-clone then start r1-clone symmetrical=false
idle: root@node1$ systole constraint location r1-clone prefers node1=3000
