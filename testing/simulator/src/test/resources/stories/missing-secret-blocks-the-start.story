# A resource starts only once its secret is stored.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource create r1 ocf:sim:Service password=lrm:// op monitor interval=4s
idle: root@node2$ systole secret set r1 password <<< right-1
