# One of two nodes switches its peer on only after the takeover, which cuts the power again.
seed 1
setup boot-ms 30000
setup deadtime-ms 10000
setup voters 2
configure stonith create power simulated
idle: root@node1$ systole fence node2
