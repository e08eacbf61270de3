# A move whose caller had gone stayed requested for two minutes after its target went to standby.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: slow node2 web stop 8000
idle: root@node1$ systole move web node3
operation +100ms: hang-up node1
then: root@node2$ systole standby node3
