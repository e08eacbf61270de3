# Without quorum and with freeze, the end of a lease stops its resource although a dependent has run on the lost node.
seed 9
setup voters 1
setup workers 2
configure stonith create power simulated pcmk_host_check=none meta migration-threshold=3
configure property set no-quorum-policy=freeze
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=standby op stop on-fail=block meta allow-migrate=true
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=ignore meta migration-threshold=3
configure resource create r3 ocf:sim:Service op monitor interval=4s meta allow-migrate=true migration-threshold=3
configure constraint ticket site r3 loss-policy=stop
configure resource create r4 ocf:sim:Service op monitor interval=4s op stop on-fail=block meta allow-migrate=true failure-timeout=30s
configure constraint order set r3 r4
idle: root@node6$ systole maintenance on
idle: reset node7
idle: root@node1$ systole maintenance off --yes
idle: root@node6$ crm_ticket -t site -g --force -S expires -v 1700000144
idle: power-cut node1
