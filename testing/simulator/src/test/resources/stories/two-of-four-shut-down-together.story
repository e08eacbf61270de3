# Two of four nodes shut down together. They hand over their votes, so that the others keep quorum.
seed 1
setup voters 4
configure stonith create power simulated pcmk_host_check=none
configure property set auto-tie-breaker=true
configure resource create web ocf:sim:Service op monitor interval=4s
idle: shut-down node1 node2
