# The same holds after a restart of the node's process during maintenance.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=1h
configure constraint location web prefers node2=50
idle: root@node1$ systole maintenance on
idle: remove-program node2 web
idle: kill node2
idle: root@node1$ systole maintenance off
idle: repair node2
