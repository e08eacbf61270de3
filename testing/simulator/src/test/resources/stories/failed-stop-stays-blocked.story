# A stop that fails half-way with on-fail=block is not repeated when the monitor then fails too.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block
configure constraint location r0 prefers node1=50
idle: fail node1 r0 half-stop 1
idle: root@node2$ systole standby node1
