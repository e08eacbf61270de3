# A node that has never run the service may answer that it is not installed, also after a refresh and a restart.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: remove-program node3 web
idle: root@node1$ systole resource refresh web
idle: root@node1$ systole maintenance on
idle: kill node3
idle: root@node1$ systole maintenance off
idle: power-cut node2
