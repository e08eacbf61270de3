# A healthy service keeps running while its start on the target would wait for a fencing.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create ip ocf:sim:Service op monitor interval=4s --group g
configure resource create web ocf:sim:Service op monitor interval=4s --group g
configure constraint location g prefers node2=50
idle: break-devices
idle: power-cut node3
idle: root@node1$ systole move g node1
