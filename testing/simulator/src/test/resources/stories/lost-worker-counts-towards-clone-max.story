# Without fencing, the instance on a lost worker still counts towards clone-max.
seed 27010500468
setup workers 4
configure property set stonith-enabled=false
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable clone-max=1
configure resource create r4 ocf:sim:Service op monitor interval=4s
configure constraint colocation r4 with Promoted r0-clone INFINITY
configure constraint location r4 prefers node7=100 resource-discovery=exclusive
idle: isolate node7
