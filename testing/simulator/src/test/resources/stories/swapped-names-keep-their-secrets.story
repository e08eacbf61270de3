# Two resources swap their names in an exported file. Each password stays with its parameters, also in a rollback.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource update r0 size=1 password=- <<< right-size1
idle: root@node1$ systole resource update r1 size=2 password=- <<< right-size2
idle: root@node1$ systole config export > cluster.yaml
idle: root@node1$ sed (?s)\br0\b(.*?)\br1\b r1$1r0 cluster.yaml
idle: root@node2$ systole apply -f cluster.yaml --prune --yes
idle: root@node2$ systole config rollback 0.4 --yes
