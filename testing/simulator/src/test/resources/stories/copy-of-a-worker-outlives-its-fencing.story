# The copy joined while the real worker was booting.
seed 1
setup boot-ms 30000
setup workers 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=50
idle: isolate node6
then +100ms: copy node6 same
