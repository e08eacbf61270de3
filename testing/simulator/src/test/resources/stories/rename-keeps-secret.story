# A resource that is renamed in an exported file starts with its secret.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource update r0 password=- <<< right-1
idle: root@node1$ systole config export > cluster.yaml
idle: root@node1$ sed r0 web cluster.yaml
idle: root@node2$ systole apply -f cluster.yaml --prune --yes
