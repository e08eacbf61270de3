# As in Pacemaker, a group starts beside an instance of a cloned group whose later members lack capacity.
seed 28029000013
setup deadtime-ms 7000
setup plan-ms 300
setup slow-agents node2 migrate_to migrate_from
setup spares 2
setup voters 2
setup workers-key true
configure stonith create power simulated pcmk_host_check=none meta migration-threshold=3
configure property set priority-fencing-delay=22s
configure property set no-quorum-grace=0
configure resource defaults resource-stickiness=200
configure resource create ping ocf:sim:Ping op monitor interval=4s meta priority=2 clone
configure resource create r0a ocf:sim:Service op monitor interval=4s meta priority=7 --group r0
configure resource create r0b ocf:sim:Service op monitor interval=4s meta priority=3 --group r0
configure resource create r0c ocf:sim:Service op monitor interval=4s meta priority=7 --group r0
configure constraint location r0 prefers node1=50
configure constraint location r0 rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r1a ocf:sim:Service op monitor interval=4s meta priority=4 --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s meta priority=7 --group r1
configure resource create r1c ocf:sim:Service op monitor interval=4s meta priority=8 --group r1
configure clone create r1 interleave=true ordered=true clone-max=2
configure constraint order set r0 r1-clone
configure constraint location r1-clone rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r2a ocf:sim:Service op monitor interval=4s meta priority=5 --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s meta priority=4 --group r2
configure resource create r2c ocf:sim:Service op monitor interval=4s meta priority=2 --group r2
configure constraint order r1-clone then r2
configure constraint colocation r2 with r1-clone INFINITY
configure constraint location r2 prefers node1=-INFINITY
configure constraint location r2 rule score=-INFINITY not_defined pingd or pingd lt 1
configure crm_resource -r r0a --utilization -p cpu -v 2
configure crm_resource -r r0b --utilization -p cpu -v 2
configure crm_resource -r r1b --utilization -p cpu -v 2
configure crm_resource -r r1c --utilization -p cpu -v 1
configure crm_resource -r r2b --utilization -p cpu -v 1
configure crm_resource -r r2c --utilization -p cpu -v 1
configure crm_attribute -N node1 -z -n cpu -v 3
configure crm_attribute -N node2 -z -n cpu -v 4
configure systole property set placement-strategy=minimal
idle: root@node1$ systole status
