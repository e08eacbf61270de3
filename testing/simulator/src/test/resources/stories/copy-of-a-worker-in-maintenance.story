# In maintenance mode, a copy of a worker that is cut off does not join.
seed 1
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: root@node1$ systole maintenance on
idle: isolate node6
then +500ms: copy node6 same
then: wait 40
idle: root@node1$ systole maintenance off
idle: root@node1$ systole maintenance off --yes
