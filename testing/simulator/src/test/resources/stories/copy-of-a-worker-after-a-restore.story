# After a restore of the voters, the worker that runs resources joins, and not its copy.
seed 1
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: copy node6 same
idle: restore-voters
then: wait 40
