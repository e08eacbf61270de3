# Only a cleanup ends the block after a failed stop.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s op stop on-fail=block
configure constraint location web prefers node2=50
idle: fail node2 web half-stop 1
idle: root@node1$ systole standby node2
idle: root@node1$ systole resource refresh
idle: root@node1$ systole resource refresh web
idle: root@node1$ crm_resource --refresh
idle: root@node1$ crm_resource -r web --refresh
idle: root@node1$ systole resource cleanup web
