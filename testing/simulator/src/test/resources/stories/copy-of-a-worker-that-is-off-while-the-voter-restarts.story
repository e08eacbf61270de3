# A coordinator that has just started does not know yet which devices it can read.
seed 975856268000155
setup voters 1
setup workers 1
configure stonith create power simulated pcmk_action_limit=-1 meta migration-threshold=3
configure resource create r0a ocf:sim:Service op monitor interval=4s meta migration-threshold=2 failure-timeout=30s --group r0
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=ignore op stop on-fail=block meta migration-threshold=3 failure-timeout=30s priority=4
configure resource create r2 ocf:sim:Service op monitor interval=4s meta migration-threshold=2 failure-timeout=30s clone interleave=true ordered=true clone-max=1
configure crm_resource -r r0a --utilization -p cpu -v 1
idle: root@node6$ systole drain node1
then +183ms: root@node1$ systole fence off node6 --no-wait
idle: copy node6 same
idle: kill node1
