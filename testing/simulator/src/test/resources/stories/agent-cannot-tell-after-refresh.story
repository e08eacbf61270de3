# A probe that exits with 5 where the service was running starts no second instance. It is repeated after the repair.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=1h
configure constraint location web prefers node2=50
idle: remove-program node2 web
idle: root@node1$ systole resource refresh web
idle: root@node1$ systole resource refresh
idle: repair node2
idle: root@node1$ systole standby node2
