# The attempt of an absent executor stayed open, so the wait never learned that the unfencing keeps failing.
seed 1
setup switch-ms 12000
setup voters 3
configure stonith create storage san meta provides=unfencing
configure resource create web ocf:sim:Service op monitor interval=4s
idle: break-devices
then: power-cut node1 node2
then +6ms: repair node1 node2
idle: root@node1$ systole maintenance on --wait
then +24ms: power-cut node3
