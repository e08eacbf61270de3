# The failed stop of a deleted resource fences no node, because it had on-fail=block.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create db ocf:sim:Service op monitor interval=4s op stop on-fail=block
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location db prefers node2=50
idle: fail node2 db stop 1
idle: root@node1$ systole resource delete db --force
idle: root@node1$ systole resource cleanup db
