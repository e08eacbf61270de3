# The new coordinator did not know that the copy had outlived the fencing.
seed 1
setup workers 2
setup deadtime-ms 6000
setup boot-ms 30000
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=50
idle: isolate node6
then +100ms: copy node6 same
fencing +8000ms: kill node3
idle: wait 60
idle: root@node1$ systole fence node6 --yes
