# A node that has drained is killed before it has switched its target on again.
seed 27040000543
setup boot-ms 30000
setup deadtime-ms 1000
setup spares 2
setup workers 2
configure stonith create power simulated pcmk_host_list=node1,node2,node3,node6,node7,node10,node11 meta migration-threshold=3
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable interleave=true
idle: reset-diskless node6 -3600
then: shut-down node3
operation +1957ms: root@node1$ systole constraint location r0-clone prefers node3=100
then: kill node3
