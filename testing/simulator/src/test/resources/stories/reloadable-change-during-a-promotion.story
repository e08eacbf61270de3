# A reloadable change waits for the operation in progress, and restarts nothing.
seed 5
configure property set stonith-enabled=false
configure resource create a ocf:sim:Stateful colour=1 op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure constraint location a-clone rule role=Promoted score=INFINITY '#uname' eq node1
idle: slow node2 a promote 5000
idle: slow node3 a promote 5000
idle: root@node2$ systole standby node1
then +2000ms: root@node2$ systole resource update a colour=2
