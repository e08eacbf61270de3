# A running service whose secret was never stored is neither monitored nor stopped with the reference.
seed 1
configure stonith create power simulated pcmk_host_check=none
idle: start-by-hand node2 r0
then +10ms: root@node1$ systole resource create r0 ocf:sim:Service password=lrm:// op monitor interval=4s
idle: root@node2$ systole resource disable r0
idle: root@node2$ systole status
idle: root@node2$ systole why r0
idle: root@node2$ systole secret set r0 password <<< right-1
idle: start-by-hand node3 r1
then +10ms: root@node1$ systole resource create r1 ocf:sim:Service password=lrm:// op monitor interval=4s
idle: root@node2$ systole resource update r1 password=right-2
