# How much of the group stops depends on how long the promotion scores are missing.
seed 33000000508
setup agent-ms 1500
setup deadtime-ms 1000
setup plan-ms 4
setup spares 1
setup switch-ms 1500
setup voters 5
setup workers-key true
configure stonith create vm-node1 simulated pcmk_host_list=node1 login=admin password=right-0 meta migration-threshold=3
configure stonith create vm-node2 simulated pcmk_host_list=node2 meta migration-threshold=3
configure stonith create vm-node3 simulated pcmk_host_list=node3 meta migration-threshold=3
configure stonith create vm-node4 simulated pcmk_host_list=node4 meta migration-threshold=3
configure stonith create vm-node5 simulated pcmk_host_list=node5 meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable ordered=true notify=true
configure constraint location r0-clone prefers node5=-INFINITY
configure resource create r1a ocf:sim:Service op monitor interval=4s --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s --group r1
configure resource create r1c ocf:sim:Service op monitor interval=4s --group r1
configure constraint colocation r1 with Promoted r0-clone 100
configure constraint location r1 prefers node4=50
configure constraint location r1 rule score=-INFINITY rack eq b
idle: root@node5$ systole resource refresh r0-clone node=node4 --safe
then +11ms: root@node2$ systole resource fail r0 node4
then +15ms: root@node2$ systole resource ban r1 node4
idle: root@node4$ systole resource ban r0-clone node4 --expect=fresh
operation #2 +10ms: root@node1$ crm_resource -r r0-clone --ban -N node4
then +13ms: root@node4$ crm_resource -r r0-clone --move -N node4
idle: root@node1$ systole standby node4
idle: root@node4$ systole online node4 --yes
idle: root@node4$ systole resource clear r0-clone
idle: root@node5$ systole resource fail r1a node1
idle: root@node5$ systole resource clear r1 --yes --safe
idle: root@node2$ crm_resource -r r1 --refresh
idle: root@node2$ crm_resource -r r1 --refresh --safe
idle: root@node2$ systole resource fail r0 node2
idle: root@node3$ systole resource refresh r0 node=node3
idle: root@node3$ crm_resource -r r0-clone --restart -N node3
idle: root@node3$ systole resource fail r0 node2
then +33ms: root@node2$ crm_resource -r r0 --refresh
probe +18ms: crash node1 r0 1
idle: root@node3$ systole resource refresh r1
probe #3 +11ms: crash node3 r0 1
idle: root@node2$ crm_resource -r r1 --restart -N node3
idle: root@node3$ systole resource refresh r0-clone --safe
then +1ms: root@node1$ systole resource ban r0-clone node4
operation: root@node2$ crm_resource -r r0-clone --ban -N node4
idle: root@node4$ systole resource restart r0-clone
then +3ms: root@node2$ systole resource clear r0-clone --yes
idle: root@node2$ crm_resource -r r0-clone --restart
