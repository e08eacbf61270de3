# A refresh hides the instance on a member whose fencing the circuit breaker holds. It still counts towards clone-max.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s clone clone-max=2
configure constraint location r0-clone prefers node1=100 node2=100
configure resource create r2 ocf:sim:Service op monitor interval=4s on-fail=fence clone
idle: crash node3 r2 1
idle: crash node3 r2 1
idle: crash node2 r2 1
idle: root@node1$ systole resource refresh r0
