# A move that a failed start had cancelled exited as after a timeout.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
idle: fail node3 web start 9
idle: root@node1$ systole move web node3
