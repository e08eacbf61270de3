# A renamed member, a deleted member and a whole deleted group stop in the order that they had.
seed 1
setup voters 3
setup agent-ms 500
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create db ocf:sim:Service op monitor interval=4s
configure resource create app ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
configure group create service disk db app web
idle: root@node1$ systole config export > cluster.yaml
idle: root@node1$ sed '\bdisk\b' data cluster.yaml
idle: root@node1$ systole apply -f cluster.yaml --prune --yes
idle: root@node1$ systole resource delete db --force
idle: root@node1$ systole resource delete service --force
