# The damage was noticed only after an hour, and the service was started on node2 first.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node1=100 node2=50
idle: remove-interpreter node2 web
idle: wait 70
idle: power-cut node1
idle: repair node2
