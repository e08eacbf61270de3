# The off command of a reboot arrives after its target has booted and joined, while no resource is managed.
seed 27010600649
setup agent-ms 1500
setup plan-ms 4
setup spares 1
setup switch-ms 4000
setup voters 3
configure stonith create power simulated pcmk_host_list=node1,node2,node3,node10 login=admin password=right-0 meta migration-threshold=3
configure resource defaults resource-stickiness=INFINITY
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=block
configure constraint location r0 prefers node3=INFINITY
configure constraint location r0 rule score=-INFINITY rack eq b
configure resource create r1 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=stop
configure constraint colocation r1 with r0 INFINITY
configure constraint location r1 prefers node2=50
configure constraint location r1 rule score=300 rack eq b
idle: root@node3$ stonith_admin --history node1 --cleanup
fencing #2 +126ms: root@node2$ systole resource defaults is-managed=false
idle: reset node2
then +10ms: root@node3$ stonith_admin --reboot node2
