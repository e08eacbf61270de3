# With batch-limit=1, both stops of an abandoned clone migration precede that of its prerequisite.
seed 1
configure property set stonith-enabled=false batch-limit=1
configure resource defaults resource-stickiness=INFINITY
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create vm ocf:sim:Service op monitor interval=4s meta allow-migrate=true clone clone-max=1
configure constraint order disk then vm-clone
configure constraint location vm-clone prefers node1=100
configure constraint location vm-clone prefers node2=50
configure constraint location disk prefers node1=100
idle: root@node1$ systole resource ban vm-clone node1
operation: root@node1$ systole resource disable disk
