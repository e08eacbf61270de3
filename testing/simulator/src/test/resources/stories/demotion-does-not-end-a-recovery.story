# A monitor that succeeds after the demotion does not replace the stop of a failed instance.
seed 16694000282
configure stonith create power simulated pcmk_host_check=none login=admin password=right-0 meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure resource create r1 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure crm_resource -r r0 --utilization -p cpu -v 1
configure crm_resource -r r1 --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 2
configure crm_attribute -N node2 -z -n cpu -v 4
configure systole ticket grant site --force
idle: root@node1$ systole resource fail r1 node1
