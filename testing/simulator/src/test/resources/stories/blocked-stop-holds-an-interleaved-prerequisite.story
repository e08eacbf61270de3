# A prerequisite keeps running while a blocked resource prevents the stop of its dependent.
seed 1
configure stonith create power simulated pcmk_host_check=none
setup voters 1
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=block clone interleave=true clone-max=2
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=standby op stop on-fail=block meta allow-migrate=true clone interleave=true clone-max=2
configure constraint order r0-clone then r1-clone
configure resource create r2a ocf:sim:Service op monitor interval=4s on-fail=block meta allow-migrate=true --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s on-fail=block meta allow-migrate=true --group r2
configure constraint order r1-clone then r2
configure constraint colocation r2 with r1-clone INFINITY
idle: root@node1$ systole resource fail r2b node1
idle: root@node1$ systole standby node1
