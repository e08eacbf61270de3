# The device failed between the two readings, and the copy joined.
seed 1
setup workers 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=50
idle: root@node1$ systole fence off node6 --yes
idle: copy node6 same
then +4000ms: break-devices
idle: wait 60
idle: repair-devices
