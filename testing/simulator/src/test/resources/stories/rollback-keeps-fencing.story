# A rollback to a version without fencing does not disable it.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole property set stonith-enabled=false
idle: root@node1$ systole property set stonith-enabled=true
idle: root@node2$ systole config rollback 0.3 --yes
