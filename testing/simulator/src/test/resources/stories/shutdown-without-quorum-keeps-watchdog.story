# A node that shuts down without quorum is reset by its watchdog, for which the others wait, and joins again.
seed 1
setup voters 3
setup watchdog-s 20
configure property set stonith-watchdog-timeout=70s
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node1=100
idle: isolate node1
then +5000ms: shut-down node1
idle: repair node1
