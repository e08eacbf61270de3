# A resource migrates to the new primary, although it is only optionally ordered after the promotion.
seed 1
configure property set stonith-enabled=false
configure resource create r1 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure resource create r2 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint order promote r1-clone then r2 kind=Optional
configure constraint colocation r2 with Promoted r1-clone INFINITY
configure constraint location r2 prefers node2=INFINITY
idle: root@node1$ systole standby node2
