# A resource does not migrate to a node that has lost the agent's program since its probe, and that node is not fenced.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create vm ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location vm prefers node1=100 node2=50
idle: remove-program node2 vm
idle: root@node1$ systole standby node1
