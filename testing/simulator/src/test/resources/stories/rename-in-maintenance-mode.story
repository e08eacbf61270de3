# A resource is not renamed while the cluster is in maintenance mode.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole config export > cluster.yaml
idle: root@node1$ sed '\bdisk\b' data cluster.yaml
idle: root@node1$ systole maintenance on
idle: root@node1$ systole apply -f cluster.yaml --prune --yes
idle: root@node1$ systole maintenance off
idle: root@node1$ systole apply -f cluster.yaml --prune --yes
