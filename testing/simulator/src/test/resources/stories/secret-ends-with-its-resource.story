# Only a rollback gives a resource the secret of a deleted one.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole secret set r0 password <<< right-1
idle: root@node1$ systole resource delete r0 --force
idle: root@node2$ systole resource create r0 ocf:sim:Service password=lrm://
idle: root@node2$ systole resource delete r0 --force
idle: root@node3$ systole config rollback 0.3 --yes
