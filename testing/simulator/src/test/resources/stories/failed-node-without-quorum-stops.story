# A node without quorum follows no-quorum-policy, although a failure asks for its fencing.
seed 27010600467
setup spares 1
configure stonith create vm-node1 simulated pcmk_host_list=node1 meta migration-threshold=3
configure stonith create vm-node2 simulated pcmk_host_list=node2 login=admin password=right-0 meta migration-threshold=3
configure stonith create vm-node3 simulated pcmk_host_list=node3 meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure resource create ping ocf:sim:Ping op monitor interval=4s on-fail=fence op stop on-fail=block clone
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true priority=9
idle: isolate node2 node3
idle: crash node2 ping 1
idle: unplug node2
