# A start that needs capacity does not wait for a probe that can never be answered.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s meta target-role=Stopped
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure constraint location r0 prefers node1=100
configure constraint location r1 prefers node1=100
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 5
configure systole property set placement-strategy=utilization
idle: remove-program node1 r1
then: root@node2$ systole resource refresh r1
idle: root@node2$ systole resource enable r0
