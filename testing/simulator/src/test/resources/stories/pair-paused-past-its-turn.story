# node1 misses its turn before the unplugged node2. If it fenced when it resumes, both would lose power.
seed 1
setup switch-ms 4000
setup voters 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: unplug node2
then +12500ms: pause node1 10000
