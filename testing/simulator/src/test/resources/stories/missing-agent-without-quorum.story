# A node without quorum whose agent is removed waits for it, and does not plan the same stop again and again.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure property set no-quorum-grace=0
configure resource create a ocf:sim:Service op monitor interval=4s --group web
configure resource create b ocf:sim:Service op monitor interval=4s --group web
configure constraint location web prefers node2
idle: power-cut node1 node3
operation: undeploy node2
