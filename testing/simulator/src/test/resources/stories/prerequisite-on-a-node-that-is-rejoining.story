# The records of a node that is back after a reset, but has not joined yet, are no evidence that a prerequisite runs.
seed 27020000024
setup agent-ms 200
setup deadtime-ms 20000
setup watchdog-s 20
setup workers 2
configure property set stonith-watchdog-timeout=70s
configure stonith create power simulated pcmk_host_check=dynamic-list meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3 failure-timeout=30s clone interleave=true ordered=true notify=true clone-max=1
configure constraint location r0-clone prefers node6=50
configure resource create r1a ocf:sim:Service op monitor interval=4s meta migration-threshold=1 failure-timeout=30s --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s on-fail=block meta migration-threshold=2 --group r1
configure resource create r1c ocf:sim:Service op monitor interval=4s meta migration-threshold=1 --group r1
configure constraint location r1 prefers node6=0 resource-discovery=exclusive
configure resource create r2 ocf:sim:Service op monitor interval=4s on-fail=standby op start on-fail=standby meta allow-migrate=true migration-threshold=3 failure-timeout=30s clone ordered=true clone-max=2
configure constraint order r1 then r2-clone symmetrical=false
configure constraint location r2-clone prefers node6=0 resource-discovery=exclusive
configure constraint location r2-clone prefers node7=0 resource-discovery=exclusive
configure resource create r3 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true migration-threshold=2 failure-timeout=30s clone interleave=true clone-max=1
configure resource create r4 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true migration-threshold=2 failure-timeout=30s clone ordered=true clone-max=1
configure constraint colocation r4-clone with r3-clone 100
configure constraint location r4-clone prefers node6=0 resource-discovery=exclusive
configure constraint location r4-clone prefers node7=100 resource-discovery=exclusive
idle: repair node1 node2 node3 node6
then +4ms: reset node1 node2 node3 node6 node7
join +36ms: root@node3$ systole batch <<< resource create n2 ocf:sim:Service op monitor interval=4s ;; resource remove-op r4 start ;; property set stop-all-resources=true ;; resource delete absent
then +17ms: reset node6
then +400ms: repair node2 node6 node7
then +3276ms: reset node3
