# A node that has shut down and left a resource running is fenced once that is managed, so this needs --yes.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: root@node1$ systole resource unmanage web
idle: shut-down node2
idle: root@node1$ systole resource manage web
idle: root@node1$ systole resource manage web --yes
