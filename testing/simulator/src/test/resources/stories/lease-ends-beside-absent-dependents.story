# With freeze, the resource of a lease stops although its dependents have run on an unclean node and an absent one.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure property set no-quorum-policy=freeze
configure resource create leased ocf:sim:Service op monitor interval=4s
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create db ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
configure group create base leased disk
configure constraint ticket site leased loss-policy=stop
configure constraint order base then db
configure constraint order db then web
configure constraint location base prefers node3=100
configure constraint location db prefers node1=100
configure constraint location web prefers node2=100
idle: root@node3$ crm_ticket -t site -g --force -S expires -v 1700000070
idle: break-devices
then: power-cut node1
then +15000ms: power-cut node2
