# An interleaved instance does not migrate while the instance that it needs on its node moves.
seed 1
configure resource create r0 ocf:sim:Service op monitor interval=4s clone clone-max=2
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true clone interleave=true clone-max=1
configure constraint location r1-clone prefers node3=50
configure constraint order r0-clone then r1-clone
configure constraint location r0-clone prefers node3=50
idle: root@node1$ systole standby node3
