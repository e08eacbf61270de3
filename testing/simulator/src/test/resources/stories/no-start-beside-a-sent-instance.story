# Nothing starts on a node that a migrating clone instance has left, even if the next plan wants the instance back.
seed 1
setup agent-ms 1500
configure property set stonith-enabled=false
configure resource create vm ocf:sim:Service op monitor interval=4s meta allow-migrate=true clone interleave=true clone-max=1
configure resource create app ocf:sim:Service op monitor interval=4s meta target-role=Stopped clone interleave=true clone-max=1
configure constraint order vm-clone then app-clone
configure constraint location vm-clone prefers node1=100
idle: root@node1$ systole resource ban vm-clone node1
operation #2: root@node1$ systole resource clear vm-clone
then: root@node1$ systole resource enable app
