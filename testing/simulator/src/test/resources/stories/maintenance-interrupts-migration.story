# Maintenance begins between the two halves of a live migration. The status must say why it does not end.
seed 1
setup agent-ms 1500
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create vm ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location vm prefers node2=50
idle: root@node1$ crm_resource -r vm --move -N node3
operation +10ms: root@node1$ systole maintenance on
idle: root@node1$ systole maintenance off
