# A probe that fails at the end of a hold does not end the failure that waits for an operator.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=stop
configure constraint location r0 prefers node3=100
idle: crash node3 r0 1
idle: root@node2$ systole maintenance on
idle: fail node3 r0 probe 1
then: root@node2$ systole maintenance off
