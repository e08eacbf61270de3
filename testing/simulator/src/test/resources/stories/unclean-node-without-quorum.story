# A node that is waiting to be fenced follows no-quorum-policy.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: break-devices
idle: root@node2$ systole fence node1 --no-wait
then +3000ms: power-cut node2 node3
