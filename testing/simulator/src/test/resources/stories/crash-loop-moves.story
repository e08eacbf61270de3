# A service that keeps crashing leaves even the node that it prefers with INFINITY.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2
idle: crash node2 web 12
