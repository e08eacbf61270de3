# A worker that joins after the device has got its secret is not ordered to use it, and no service waits for that worker.
seed 7
setup voters 3
setup spares 1
setup workers-key true
configure stonith create storage reservation pcmk_host_check=none password=right-12345 meta migration-threshold=3
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: root@node1$ systole worker add node10 --new
idle: repair node10
idle: root@node1$ systole resource create db ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole constraint location db prefers node10
idle: root@node1$ systole secret stash storage password
idle: shut-down node10
idle: repair node10
