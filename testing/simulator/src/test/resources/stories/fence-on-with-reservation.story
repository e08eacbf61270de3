# A node that is off gets its power back, although only the node itself can restore its reservation.
seed 1
configure stonith create storage reservation pcmk_host_check=none ;; stonith create power simulated pcmk_host_check=none ;; stonith level add 1 node2 storage power
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: root@node1$ systole fence off node2
idle: root@node1$ systole fence on node2 --rebooted
