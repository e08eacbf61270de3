# A move does not report success while its target is being fenced for the failed start and stop.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node1=50
idle: fail node2 web start 1
idle: fail node2 web stop 1
idle: root@node1$ systole move web node2
