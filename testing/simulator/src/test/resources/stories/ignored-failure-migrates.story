# A failure that on-fail=ignore hides from the scheduler left the move of its resource refused for ever.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=ignore meta allow-migrate=true
configure constraint location r0 prefers node1=500
idle: root@node1$ systole resource fail r0 node1
idle: root@node1$ systole standby node1
