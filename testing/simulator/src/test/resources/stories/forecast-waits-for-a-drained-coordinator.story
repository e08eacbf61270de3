# The forecast of a drain waits for a coordinator that delays its exit, and so shows the loss of quorum.
seed 27084000233
setup boot-ms 30000
setup deadtime-ms 7000
setup spares 2
setup switch-ms 4000
setup voters 3
setup watchdog-s 20
setup witness node3
configure property set stonith-watchdog-timeout=-1
configure stonith create power simulated pcmk_delay_base=2s meta migration-threshold=3
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable clone-max=1
configure constraint location r0-clone prefers node1=50
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=restart op monitor interval=3s role=Promoted on-fail=demote promotable interleave=true clone-max=1
configure systole attribute set node1 master-r1=5
configure systole attribute set node2 master-r1=76
configure systole attribute set node3 master-r1=36
configure constraint order set r0-clone r1-clone
configure constraint colocation set r0-clone r1-clone
configure constraint location r1-clone prefers node2=50
idle: power-cut node1
idle: root@node3$ crm_standby -v on -N node3
then +3ms: unplug node2
idle: root@node2$ systole standby node2
idle: repair node1 node2
then +53ms: root@node2$ systole standby node2
idle: power-cut node2
then +33ms: root@node1$ crm_standby -v on -N node1
idle: root@node1$ systole drain node3
