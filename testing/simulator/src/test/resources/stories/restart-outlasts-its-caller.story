# The node on which a restart was requested loses power during the stop. The service must return.
seed 1
setup voters 3
setup agent-ms 3000
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure group create g0 r0 r1
configure constraint location g0 prefers node2=50
idle: root@node1$ systole resource restart g0
operation +50ms: power-cut node1
