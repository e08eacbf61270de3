# When the next level completes an interrupted fencing, the devices of both levels are switched on again.
seed 1
setup switch-ms 1500
configure stonith create first simulated
configure stonith create second simulated
configure stonith level add 1 node1 first
configure stonith level add 2 node1 second
idle: isolate node1
fencing: reset node2
