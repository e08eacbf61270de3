# A worker that has rebooted behind a fabric device joins after a confirmation.
seed 1
setup voters 3
setup workers 1
configure stonith create storage san pcmk_host_check=none meta provides=unfencing
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: reset node6
idle: root@node1$ systole status
idle: root@node1$ systole fence confirm node6 --is-off
