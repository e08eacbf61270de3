# While the circuit breaker holds a fencing for a lost ticket, the resource is stopped instead.
seed 5
configure stonith create power simulated pcmk_host_list=node1,node2,node3
configure property set stonith-action=off
configure resource create r0 ocf:sim:Service op monitor interval=4s clone
configure constraint ticket site r0-clone loss-policy=fence
configure systole ticket grant site --force
idle: root@node1$ systole ticket revoke site --force --yes
