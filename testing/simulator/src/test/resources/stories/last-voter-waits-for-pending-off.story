# The last voter of two restarts while a device is about to switch its peer off. The peer gets no resources meanwhile.
seed 1
setup voters 2
setup switch-ms 12000
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: shut-down node1
idle: power-cut node1
idle: root@node2$ systole fence off node1 --no-wait
fencing +9ms: reset node2
then +317ms: repair node1
