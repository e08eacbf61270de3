# Voters that have not heard a worker since their own start fence it before its copy joins.
seed 1
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: power-cut node1 node2 node3
then +500ms: isolate node6
then: copy node6 same
then +5000ms: repair node1 node2 node3
then: wait 60
