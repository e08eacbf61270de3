# A node that has shut down with a blocked resource is not fenced, whatever its monitor has reported since.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s op stop on-fail=block
idle: fail node2 web stop 1
idle: root@node1$ systole standby node2
idle: fail node2 web monitor 5
idle: wait 10
idle: root@node1$ systole drain node2
idle: wait 60
