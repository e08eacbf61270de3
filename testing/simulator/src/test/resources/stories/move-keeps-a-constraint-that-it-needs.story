# A move keeps its constraint if the resource would stop without it, here to follow its prerequisite back.
seed 27020000123
setup spares 1
configure stonith create power simulated pcmk_host_list=node1,node2,node3,node10 meta migration-threshold=3
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted op stop on-fail=block promotable clone-max=1
configure constraint location r0-clone prefers node1=50
configure resource create r1a ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=2 --group r1
configure constraint colocation r1 with Promoted r0-clone INFINITY
idle: root@node1$ systole move r1 node2
