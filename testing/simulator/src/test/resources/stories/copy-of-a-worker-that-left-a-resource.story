# A copy does not join in place of a worker that has shut down and left an unmanaged resource running.
seed 1
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: root@node1$ systole resource unmanage web
idle: root@node1$ systole drain node6
idle: copy node6 same
then: wait 40
idle: root@node1$ systole resource manage web
idle: root@node1$ systole resource manage web --yes
