# Fence devices whose starts keep failing must not hold the only slot, so that a service still stops without its ticket.
seed 146
setup spares 1
setup voters 2
configure stonith create vm-node1 simulated pcmk_host_list=node1 meta migration-threshold=3
configure stonith create vm-node2 simulated pcmk_host_list=node2 meta migration-threshold=3
configure stonith create vm-node10 simulated pcmk_host_list=node10 meta migration-threshold=3
configure property set start-failure-is-fatal=false
configure property set batch-limit=1
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint ticket site web loss-policy=stop
configure systole ticket grant site --force
idle: break-devices
then +120000ms: root@node1$ systole ticket standby site
