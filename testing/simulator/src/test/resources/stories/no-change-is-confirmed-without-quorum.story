# A node without quorum must not report that its outdated configuration already has the requested value.
seed 1
setup voters 3
configure property set stonith-enabled=false
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node1=100
idle: isolate node3
idle: root@node1$ systole resource disable web
idle: root@node3$ systole resource enable web
