# A move that cannot succeed is refused at once, although the start of a fence device is being retried.
seed 972468632000138
setup boot-ms 30000
setup slow-agents node3 promote demote
setup spares 1
setup switch-ms 12000
setup voters 5
configure stonith create dead simulated pcmk_host_list=node1,node2,node3,node4,node5,node10 pcmk_delay_max=3s meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list login=admin password=right-0 meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node3 dead ;; stonith level add 1 node4 dead ;; stonith level add 1 node5 dead ;; stonith level add 1 node10 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node4 power ;; stonith level add 2 node5 power ;; stonith level add 2 node10 power
configure property set stonith-action=off
configure resource defaults resource-stickiness=INFINITY
configure resource create ping ocf:sim:Ping op monitor interval=4s clone
configure resource create r0 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted meta allow-migrate=true promotable ordered=true clone-max=1
configure systole attribute set node1 master-r0=62
configure systole attribute set node2 master-r0=40
configure systole attribute set node3 master-r0=63
configure systole attribute set node4 master-r0=37
configure systole attribute set node5 master-r0=100
configure constraint location r0-clone prefers node2=500
configure constraint location r0-clone rule score=-INFINITY role=Promoted not_defined pingd or pingd lt 1
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure constraint order promote r0-clone then r1
configure constraint colocation r1 with Promoted r0-clone INFINITY
configure constraint location r1 prefers node4=500
configure resource create r2 ocf:sim:Service op monitor interval=4s
configure constraint order r1 then r2
configure constraint colocation r2 with r1 INFINITY
configure constraint location r2 prefers node5=500
configure constraint location r2 rule score=-INFINITY not_defined pingd or pingd lt 1
idle: root@node1$ crm_resource -r r2 --move -N node1
operation #2 +19ms: root@node1$ systole move r2 node1
then +29ms: root@node5$ crm_resource -r r0-clone --move -N node5 --safe
operation #2 +37ms: root@node4$ systole move r0-clone node3
then: root@node3$ systole resource move r0-clone node1 --safe
operation #2 +1ms: root@node1$ systole move r2 node4
