# A move whose node failed during maintenance stayed requested until the maintenance ended.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: slow node2 web stop 8000
idle: root@node1$ systole move web node3
operation +100ms: root@node2$ systole maintenance on
then +500ms: power-cut node1
