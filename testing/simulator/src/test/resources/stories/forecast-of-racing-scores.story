# After the restart of a promotable clone, the instance whose agent writes its score first is promoted.
seed 27083000373
setup agent-ms 1500
setup spares 1
setup voters 5
configure stonith create vm-node1 simulated pcmk_host_list=node1 pcmk_delay_base=node1:5s pcmk_action_limit=-1 meta migration-threshold=3
configure stonith create vm-node2 simulated pcmk_host_list=node2 pcmk_delay_base=node2:15s meta migration-threshold=3
configure stonith create vm-node3 simulated pcmk_host_list=node3 meta migration-threshold=3
configure stonith create vm-node4 simulated pcmk_host_list=node4 meta migration-threshold=3
configure stonith create vm-node5 simulated pcmk_host_list=node5 meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure property set stonith-action=off
configure resource create r0 ocf:sim:Stateful op monitor interval=4s on-fail=standby op monitor interval=3s role=Promoted meta migration-threshold=2 promotable interleave=true clone-max=2
configure constraint location r0-clone prefers node3=-INFINITY
configure constraint location r0-clone rule score=-INFINITY rack eq b
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=fence op monitor interval=3s role=Promoted meta migration-threshold=1 promotable
configure systole attribute set node1 master-r1=88
configure systole attribute set node2 master-r1=48
configure systole attribute set node3 master-r1=57
configure systole attribute set node4 master-r1=44
configure systole attribute set node5 master-r1=54
configure constraint colocation r1-clone with r0-clone -100
configure constraint location r1-clone prefers node3=500
configure constraint location r1-clone rule score=-INFINITY rack eq b
idle: root@node5$ systole resource restart r0-clone
then: root@node5$ crm_resource -r r1 --restart -N node2
idle: root@node3$ crm_resource -r r1 --restart
then +9ms: root@node4$ crm_standby -v on -N node3
then: root@node5$ systole standby node3
idle: root@node2$ systole resource restart r1-clone
idle: root@node4$ systole online node3
idle: root@node3$ systole standby node3
then +5ms: root@node3$ systole standby node3
idle: root@node3$ systole resource restart r0
