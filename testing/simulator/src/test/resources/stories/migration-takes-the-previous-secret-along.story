# An instance that migrates with its previous parameters keeps their secret on the target.
seed 5
configure property set stonith-enabled=false
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node1=100
idle: root@node1$ systole resource update r0 size=1 password=- <<< right-size1
idle: slow node2 r0 probe 3000
idle: root@node1$ crm_resource -r r0 --move -N node2
then +1000ms: root@node1$ systole resource update r0 size=2 password=- <<< right-size2
