# The history then had only the demotion, and the instance started elsewhere before it had stopped.
seed 31000000490
setup agent-ms 200
setup deadtime-ms 1000
setup spares 2
setup voters 5
setup workers-key true
configure stonith create power simulated pcmk_host_list=node1,node2,node3,node4,node5,node10,node11 login=admin password=right-0 meta migration-threshold=3
configure property set no-quorum-policy=demote
configure property set start-failure-is-fatal=false
configure resource defaults migration-threshold=4
configure property set auto-tie-breaker=true
configure resource defaults resource-stickiness=200
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable interleave=true clone-max=1
configure constraint location r0-clone rule score=300 rack eq b
idle: root@node2$ systole move r0-clone node4
operation +14ms: root@node2$ systole resource move r0-clone node3
operation +7ms: root@node4$ systole move r0-clone node1
idle: root@node1$ crm_resource -r r0-clone --move -N node2
then +3ms: root@node2$ crm_resource -r r0 --refresh --safe
then +12ms: root@node3$ systole resource clear r0-clone --yes
idle: root@node3$ crm_resource -r r0-clone --ban -N node1
operation #2 +28ms: root@node1$ crm_resource -r r0-clone --ban -N node1
operation #3 +3ms: root@node1$ systole resource refresh r0-clone
then: root@node1$ systole resource clear r0-clone --yes
then +14ms: root@node2$ crm_resource -r r0 --refresh
idle: root@node1$ systole resource move r0-clone node3 --safe
operation +68ms: root@node3$ crm_resource -r r0-clone --move -N node1
idle: root@node1$ systole resource ban r0-clone node1 --expect=fresh
then +19ms: root@node4$ systole resource refresh r0-clone node=node1 --safe
