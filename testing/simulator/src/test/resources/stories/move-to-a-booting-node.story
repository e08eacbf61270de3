# A move stopped the service before its target had reported its agents, so it could have to restart in place.
seed 2
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s meta resource-stickiness=100
configure constraint location web prefers node1=50
idle: shut-down node2
idle: repair node2
join: root@node1$ systole move web node2
