# A deleted group member stops after the later members, also when a restart has made their state unknown.
seed 27020000738
setup workers 1
configure stonith create power simulated pcmk_host_check=none pcmk_delay_base=node1:5s meta migration-threshold=3
configure resource create r0a ocf:sim:Service op monitor interval=4s op start on-fail=stop meta allow-migrate=true migration-threshold=3 failure-timeout=30s --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta allow-migrate=true failure-timeout=30s --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group r0
configure clone create r0
idle: shut-down node1
idle: root@node3$ systole resource delete r0a --force
then +5ms: kill node3
