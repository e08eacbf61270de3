# A failed stop is not repeated when a later failure of the monitor expires.
seed 1400083
setup voters 2
configure stonith create power simulated pcmk_delay_base=2s meta migration-threshold=3
configure property set stonith-action=off
configure resource create r0 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 failure-timeout=30s
idle: remove-program node2 r0
idle: remove-program node1 r0
then +1ms: root@node1$ systole move r0 node2
