# The forecast began to switch node1 on before it tried the request.
seed 31000000001
setup boot-ms 30000
setup plan-ms 300
setup spares 2
setup switch-ms 12000
setup voters 3
setup witness node3
setup workers-key true
configure stonith create power simulated pcmk_host_check=none pcmk_action_limit=-1 meta migration-threshold=3
configure property set no-quorum-grace=0
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=stop meta allow-migrate=true
configure constraint location r0 prefers node1=50
configure resource create r1 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=block
configure constraint order r0 then r1
configure constraint colocation r1 with r0 INFINITY
configure constraint location r1 prefers node3=50
idle: power-cut node1
idle: root@node2$ systole drain node2
idle: repair node2
idle: root@node2$ systole remove node1 --keep
