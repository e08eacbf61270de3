# Pacemaker's commands end maintenance mode with a fencing only if they are forced.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: root@node1$ systole maintenance on
idle: shut-down node2
idle: root@node1$ crm_attribute -n maintenance-mode -v false
idle: root@node1$ crm_attribute -n maintenance-mode -v false --force
