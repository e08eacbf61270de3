# After a cold start, an operator confirms that an absent member is off before it has been declared lost.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node3=50
idle: power-cut node1 node2 node3
idle: repair node1 node2
join #2 +4000ms: root@node1$ systole fence confirm node3 --is-off
