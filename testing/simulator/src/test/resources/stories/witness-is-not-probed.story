# A witness gets no probe from a plan that is older than its role. With one pending, its loss would need a fencing.
seed 1
setup witness node3
setup slow-agents node3 probe
configure stonith create power simulated pcmk_host_list=node1,node2
configure resource create web ocf:sim:Service op monitor interval=4s
idle: reset node3
join +1500ms: power-cut node3
idle: repair node3
join +1500ms: power-cut node3
idle: repair node3
join +1500ms: power-cut node3
