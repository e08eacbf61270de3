# With only watchdogs, a node is lost before it has published anything. It must not stay unclean.
seed 1
setup voters 3
setup watchdog-s 10
configure property set stonith-watchdog-timeout=-1
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node3=100
idle: power-cut node3
idle: power-cut-after-join node3 0
then: repair node3
