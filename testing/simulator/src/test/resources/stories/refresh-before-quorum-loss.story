# A node that loses quorum between a refresh and its probe still stops the resource.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=100
idle: power-cut node3
idle: root@node2$ systole resource refresh web
then +8ms: power-cut node1
