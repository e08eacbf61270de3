# A move to a node without the agent waited for two minutes.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: undeploy node3
idle: root@node1$ systole move web node3
