# A reboot waits for the checks of its targets, also where a failure of the node would not be survived.
seed 1
setup voters 2
configure property set stonith-enabled=false
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: root@node1$ systole acknowledge two-node
idle: hang-checks node1
idle: root@node2$ systole reboot --timeout 15
