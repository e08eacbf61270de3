# A node without quorum cannot be fenced for a lost ticket, so it stops its resources.
seed 1
setup switch-ms 4000
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s clone
configure constraint ticket site web-clone loss-policy=fence
configure systole ticket grant site --force
idle: break-devices
idle: power-cut node3
idle: root@node1$ systole ticket revoke site --force --yes
then +3000ms: power-cut node2
