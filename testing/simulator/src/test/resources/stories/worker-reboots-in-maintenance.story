# A worker that reboots in maintenance mode joins after a confirmation, or is fenced when maintenance ends.
seed 1
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: root@node1$ systole maintenance on
idle: reset node6
idle: root@node1$ systole fence confirm node6 --is-off
idle: root@node1$ systole maintenance off
idle: root@node1$ systole maintenance on
idle: reset node6
idle: root@node1$ systole maintenance off
idle: root@node1$ systole maintenance off --yes
idle: root@node1$ systole resource unmanage web
idle: root@node1$ systole drain node6
idle: reset node6
idle: root@node1$ systole fence confirm node6 --is-off
