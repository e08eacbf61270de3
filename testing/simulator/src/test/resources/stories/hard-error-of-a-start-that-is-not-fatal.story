# The service moved between node1 and node2 without end.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure property set start-failure-is-fatal=false
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node1=10
idle: remove-interpreter node2 web
idle: root@node1$ systole constraint location web prefers node2=50
