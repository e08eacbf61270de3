# The first member was deleted during a refresh, and the second stopped before the third had been probed.
seed 1
setup agent-ms 200
configure stonith create power simulated pcmk_host_check=none
configure property set batch-limit=1
configure resource create a ocf:sim:Service op monitor interval=4s --group g
configure resource create b ocf:sim:Service op monitor interval=4s --group g
configure resource create c ocf:sim:Service op monitor interval=4s --group g
idle: root@node1$ systole resource refresh c
then +1ms: root@node1$ systole resource delete a --force
