# In a pair, the request that ends maintenance mode starts the takeover, so it needs --yes.
seed 1
setup voters 2
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole maintenance on
idle: shut-down node2
idle: root@node1$ systole maintenance off
idle: root@node1$ systole maintenance off --yes
