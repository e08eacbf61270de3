# Under an asymmetrical order, the instance is not stopped for a node on which it could not start.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s clone clone-max=1
configure constraint location r0-clone avoids node1
configure resource create r1 ocf:sim:Service op monitor interval=4s clone interleave=true clone-max=1
configure constraint order r0-clone then r1-clone symmetrical=false
configure constraint location r1-clone prefers node1=INFINITY
idle: wait 1
