# The preferred node2 is paused while the link breaks. It waits until node1 has had its turn.
seed 1
setup switch-ms 4000
setup voters 2
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
configure property set priority-fencing-delay=18s
idle: isolate node2
then +100ms: pause node2 6000
