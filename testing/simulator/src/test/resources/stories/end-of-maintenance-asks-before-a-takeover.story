# One of a pair has no quorum in maintenance mode without its peer, and ending the mode switches that peer off.
seed 6
setup voters 2
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole maintenance on
idle: power-cut node1
idle: root@node2$ systole maintenance off
idle: root@node2$ systole maintenance off --yes
