# Three of five nodes shut down together, and the other two keep quorum.
seed 1
setup voters 5
configure stonith create power simulated pcmk_host_check=none
configure property set last-man-standing=true
configure resource create web ocf:sim:Service op monitor interval=4s
idle: shut-down node1 node3 node5
