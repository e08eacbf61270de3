# No wait was listed while the view had a boot with an older incarnation.
seed 28023000165
setup deadtime-ms 20000
setup workers 2
configure stonith create power simulated pcmk_host_check=dynamic-list meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=restart op stop on-fail=block op start on-fail=fence meta allow-migrate=true clone interleave=true
idle: copy node6 same
then +9ms: reset node6
probe +389ms: isolate node6
