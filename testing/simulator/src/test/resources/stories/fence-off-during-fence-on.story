# An unfencing that is superseded is no result of the request that supersedes it.
seed 1
configure stonith create power simulated
idle: root@node1$ systole fence on node2 --no-wait
fencing +5ms: root@node3$ systole fence off node2
