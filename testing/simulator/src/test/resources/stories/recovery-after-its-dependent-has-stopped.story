# A recovery does not wait for the remote probe of a dependent that has just stopped for it.
seed 28021000423
setup agent-ms 200
setup plan-ms 4
setup slow-agents node5 probe
setup spares 1
setup voters 5
setup workers-key true
configure stonith create vm-node1 simulated pcmk_host_list=node1 meta migration-threshold=3
configure stonith create vm-node2 simulated pcmk_host_list=node2 login=admin password=right-0 meta migration-threshold=3
configure stonith create vm-node3 simulated pcmk_host_list=node3 pcmk_action_limit=-1 meta migration-threshold=3
configure stonith create vm-node4 simulated pcmk_host_list=node4 meta migration-threshold=3
configure stonith create vm-node5 simulated pcmk_host_list=node5 pcmk_delay_max=10s meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure property set start-failure-is-fatal=false
configure resource defaults migration-threshold=4
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true clone ordered=true
configure constraint location r0-clone prefers node5=50
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=stop op stop on-fail=block
configure constraint order r0-clone then r1
configure constraint colocation r1 with r0-clone INFINITY
configure constraint location r1 prefers node3=INFINITY
configure resource create r2 ocf:sim:Service op monitor interval=4s op stop on-fail=block clone interleave=true ordered=true
configure constraint order r1 then r2-clone
configure resource create r3 ocf:sim:Service op monitor interval=4s meta allow-migrate=true clone interleave=true
idle: root@node5$ systole resource cleanup r3-clone --safe
probe +39ms: root@node5$ crm_failcount -r r1 -D
then +3ms: root@node2$ systole resource refresh r1
probe +12ms: crash node5 r0 1
then +3434ms: root@node5$ systole resource fail r3 node4
then +4ms: root@node3$ systole resource cleanup
then +13ms: crash node1 r0 1
then +14ms: root@node1$ systole resource fail r0 node4
then +10ms: root@node4$ systole resource cleanup r1
then: crash node2 r0 1
operation +29ms: root@node2$ systole resource refresh r1
then +3ms: crash node3 r0 1
