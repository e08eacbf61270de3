# A copy that has outlived the fencing of its worker stays out when the voters are restored.
seed 1
setup switch-ms 4000
setup voters 3
setup workers 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100 resource-discovery=exclusive
idle: power-cut node6
then +1500ms: copy node6 same
idle: restore-voters
