# A node is lost soon after it has published its agents. The cluster must know its watchdog by then.
seed 1
setup voters 3
setup watchdog-s 10
configure property set stonith-watchdog-timeout=-1
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node3=100
idle: power-cut node3
idle: power-cut-after-join node3 150
then: repair node3
