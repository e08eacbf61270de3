# A resource that needs an interleaved clone starts beside an instance that can start.
seed 1400074
configure stonith create power simulated meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted meta priority=3 promotable clone-max=2
configure resource create r1 ocf:sim:Stateful op monitor interval=4s on-fail=restart op monitor interval=3s role=Promoted meta priority=2 promotable interleave=true ordered=true clone-max=2
configure constraint order r0-clone then r1-clone symmetrical=false
configure resource create r2 ocf:sim:Service op monitor interval=4s op start on-fail=standby meta priority=1
configure constraint order set r1-clone r2
configure constraint colocation set r1-clone r2
idle: wait 1
