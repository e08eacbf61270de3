# The source of a live migration that maintenance has interrupted still checks the other resources.
seed 1
setup agent-ms 1500
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node3=50
idle: root@node2$ systole constraint location r0 prefers node1=100
operation +4ms: root@node2$ systole maintenance on node1
idle: root@node2$ systole resource create r1 ocf:sim:Service op monitor interval=4s
