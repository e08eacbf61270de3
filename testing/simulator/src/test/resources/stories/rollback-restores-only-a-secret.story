# The configuration is the same as before the deletion, but its secret is missing.
seed 1
configure stonith create power simulated pcmk_host_check=none
idle: root@node1$ systole resource create r0 ocf:sim:Service password=- <<< right-1
idle: root@node1$ systole resource delete r0 --force
idle: root@node2$ systole resource create r0 ocf:sim:Service password=lrm://
idle: root@node3$ systole config rollback 0.3 --yes
