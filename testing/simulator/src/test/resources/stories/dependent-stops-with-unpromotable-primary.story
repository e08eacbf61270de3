# A service that must run with a promoted instance stops, if an order prevents the promotion.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create db ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure systole attribute set node1 master-db=14
configure systole attribute set node2 master-db=74
configure resource create ip ocf:sim:Service op monitor interval=4s
configure constraint order start disk then promote db-clone
configure constraint colocation ip with Promoted db-clone INFINITY
idle: root@node1$ systole resource disable disk
