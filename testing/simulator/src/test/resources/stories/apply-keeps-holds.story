# An unchanged export ends no hold, even if it was taken after an earlier maintenance.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole maintenance on
idle: root@node1$ systole maintenance off
idle: root@node1$ systole config export > cluster.yaml
idle: root@node1$ systole resource disable disk
idle: root@node1$ systole resource unmanage web
idle: root@node1$ systole standby node3
idle: root@node1$ systole maintenance on
idle: root@node2$ systole apply -f cluster.yaml --prune --yes
