# Live migrations keep their targets while later plans balance the other resources.
seed 1
setup agent-ms 1500
configure stonith create power simulated pcmk_host_check=none
configure resource defaults resource-stickiness=100
idle: root@node1$ systole standby node2
idle: root@node1$ systole standby node3
idle: root@node1$ systole batch <<< resource create a ocf:sim:Service --group g ;; resource create b ocf:sim:Service --group g ;; resource create c ocf:sim:Service --group g ;; resource create vm1 ocf:sim:Service meta allow-migrate=true ;; resource create vm2 ocf:sim:Service meta allow-migrate=true ;; resource create vm3 ocf:sim:Service meta allow-migrate=true ;; resource create vm4 ocf:sim:Service meta allow-migrate=true
idle: root@node1$ systole online node2
idle: root@node1$ systole online node3
idle: root@node1$ systole standby node1
