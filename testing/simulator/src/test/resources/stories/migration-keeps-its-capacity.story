# Nothing takes the capacity of a node while a resource migrates there.
seed 27010800345
setup spares 2
setup workers 1
configure stonith create vm simulated pcmk_host_check=none
configure resource defaults resource-stickiness=200
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=ignore op stop on-fail=block op start on-fail=fence meta allow-migrate=true clone interleave=true
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=block op stop on-fail=block op start on-fail=standby meta allow-migrate=true
configure crm_resource -r r0 --utilization -p cpu -v 2
configure crm_resource -r r1 --utilization -p cpu -v 2
configure crm_attribute -N node1 -z -n cpu -v 3
configure crm_attribute -N node2 -z -n cpu -v 6
configure systole property set placement-strategy=balanced
idle: root@node2$ systole resource move r0-clone node2
idle: root@node2$ systole move r1 node1
