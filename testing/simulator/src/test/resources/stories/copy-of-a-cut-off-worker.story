# A copy of a worker that is first heard while the real one is cut off joins only after the fencing.
seed 1
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: slow-devices 8000
idle: isolate node6
then +500ms: copy node6 same
then: wait 40
