# The old instance is stopped with the old password, and a rollback restores that with the old size.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource update r0 size=1 password=- <<< right-size1
idle: root@node1$ systole resource update r0 size=2 password=- <<< right-size2
idle: root@node1$ systole config rollback 0.3 --yes
