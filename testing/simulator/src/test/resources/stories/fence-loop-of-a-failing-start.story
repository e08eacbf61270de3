# The circuit breaker holds the fencing of a node that runs ping, so ping waits on the node that has returned.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create ping ocf:sim:Ping op monitor interval=4s clone
configure resource create web ocf:sim:Service op monitor interval=4s op start on-fail=fence
idle: root@node1$ systole resource update web password=- --force <<< wrong-1
