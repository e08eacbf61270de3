# The copy joined, and a later fencing would have been confirmed for the other machine.
seed 1
setup workers 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=50
idle: root@node1$ systole fence off node6 --yes
idle: copy node6 same
idle: wait 60
idle: switch-off-copies node6
idle: repair node6
