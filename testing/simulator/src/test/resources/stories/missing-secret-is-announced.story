# Without --yes, apply and a rollback add no reference to a missing secret.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource update r0 password=- <<< right-1
idle: root@node1$ systole config export > cluster.yaml
idle: root@node1$ systole resource delete r0 --force
idle: root@node1$ systole secret delete r0 password
idle: root@node2$ systole apply -f cluster.yaml
idle: root@node2$ systole config rollback 0.3
idle: root@node2$ systole config rollback 0.3 --yes
