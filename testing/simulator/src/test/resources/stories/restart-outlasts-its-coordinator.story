# The coordinator loses power while the service stops on another node. The next one completes the restart.
seed 1
setup voters 3
setup agent-ms 3000
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure group create g0 r0 r1
configure constraint location g0 prefers node3=50
idle: root@node2$ systole resource restart g0
operation +50ms: power-cut node2
