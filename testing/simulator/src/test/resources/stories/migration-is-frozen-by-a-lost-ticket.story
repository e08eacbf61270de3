# The status says why a live migration stays between its halves when loss-policy=freeze holds it.
seed 579486779000185
configure stonith create power simulated pcmk_host_list=node1,node2,node3
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node1=100
configure constraint ticket site r0 loss-policy=freeze
configure systole ticket grant site --force
idle: slow node1 r0 migrate_to 5000
idle: root@node2$ systole resource ban r0 node1
then +1000ms: root@node2$ systole ticket revoke site --force --yes
