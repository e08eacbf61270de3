# A service that keeps crashing stays up on its only node, and returns there when the others are gone.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure property set failure-retry=false
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2
configure constraint location web avoids node1
idle: root@node1$ systole standby node3
idle: crash node2 web 7
idle: root@node1$ systole online node3
idle: crash node2 web 1
idle: power-cut node3
