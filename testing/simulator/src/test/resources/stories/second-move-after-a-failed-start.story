# The second move waited for 120 s, although the failed start bans the node.
seed 2
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s meta resource-stickiness=100
configure constraint location web prefers node1=50
idle: fail node2 web start 1
idle: root@node1$ systole move web node2
idle: root@node1$ systole move web node2
