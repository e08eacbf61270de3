# systole wait ran into its timeout while no device could fence a node.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: root@node1$ systole stonith update power pcmk_host_check=static-list pcmk_host_list=node1 --force
idle: power-cut node2
idle: root@node1$ systole wait
