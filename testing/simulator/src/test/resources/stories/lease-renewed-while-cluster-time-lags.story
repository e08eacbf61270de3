# A lease ends although its ticket was granted by a node that did not know cluster time yet.
seed 742037691000491
setup boot-ms 30000
setup deadtime-ms 1000
setup plan-ms 300
setup spares 2
setup switch-ms 12000
setup voters 2
configure stonith create dead simulated pcmk_host_check=dynamic-list login=admin password=right-0 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node10 dead ;; stonith level add 1 node11 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node10 power ;; stonith level add 2 node11 power
configure resource defaults resource-stickiness=1
configure resource create r0a ocf:sim:Service op monitor interval=4s on-fail=ignore op stop on-fail=block meta allow-migrate=true --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s op start on-fail=block meta allow-migrate=true --group r0
configure clone create r0 interleave=true ordered=true
configure constraint location r0-clone rule score=-INFINITY rack eq b
configure constraint ticket site r0-clone loss-policy=stop
configure resource create r1a ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r1
configure constraint colocation r1 with r0-clone INFINITY
configure constraint location r1 prefers node2=-INFINITY
configure constraint location r1 rule score=-INFINITY rack eq b
configure constraint ticket site r1 loss-policy=stop
configure crm_resource -r r0a --utilization -p cpu -v 1
configure crm_resource -r r0b --utilization -p cpu -v 1
configure crm_resource -r r1a --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 4
configure crm_attribute -N node2 -z -n cpu -v 5
configure systole property set placement-strategy=balanced
configure systole ticket grant site --force
configure systole maintenance on node2
idle: root@node2$ systole stonith create spare simulated unit=power meta migration-threshold=3
probe #2 +2ms: root@node1$ crm_ticket -t site -g --force -S expires -v 1700000082
then +2ms: root@node2$ crm_ticket -t site -g --force -S expires -v 1700000077
then +13ms: break-device power unreachable
then +20ms: root@node1$ systole stonith level add 3 node2 spare --safe
then +21ms: break-device dead unconfirmed
then +3731ms: root@node1$ systole maintenance off node2 --yes --expect=fresh
then +1ms: root@node2$ systole ticket grant site --force
then: root@node2$ systole ticket grant site --force --expect=fresh
operation #2 +13ms: root@node2$ systole ticket grant site --force
operation: root@node1$ crm_ticket -t site -g --force -S expires -v 1700000136
then +4ms: root@node1$ systole ticket revoke site --force --yes
operation +42ms: power-cut node2
fencing #2 +5392ms: power-cut node1
then +154ms: repair node1 node2
then +2253ms: repair node1 node2
then +706ms: power-cut node1
then: repair node1
join +7ms: root@node1$ systole ticket grant site --force
operation +13ms: root@node1$ crm_resource -r r1 --meta -p target-role -v Stopped
then: power-cut node2
then +81ms: repair node2
then +5077ms: repair-devices
then +1132ms: root@node1$ crm_ticket -t site -g --force -S expires -v 1700000249
