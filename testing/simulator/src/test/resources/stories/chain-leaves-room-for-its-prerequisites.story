# Each resource of a chain chooses before those that are ordered after it, if there is no room for all.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource defaults resource-stickiness=100
configure resource create w1 ocf:sim:Service op monitor interval=4s meta priority=30
configure resource create w2 ocf:sim:Service op monitor interval=4s meta priority=20
configure resource create w3 ocf:sim:Service op monitor interval=4s
configure constraint order w3 then w2
configure constraint order w2 then w1
configure crm_resource -r w1 --utilization -p cpu -v 1
configure crm_resource -r w2 --utilization -p cpu -v 1
configure crm_resource -r w3 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 2
configure systole property set placement-strategy=utilization
idle: root@node2$ systole resource disable w1
idle: root@node2$ systole resource enable w1
