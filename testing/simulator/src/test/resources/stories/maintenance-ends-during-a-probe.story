# The probe is repeated, and the service starts afterwards.
seed 1
setup slow-agents node3 probe
configure stonith create power simulated pcmk_host_check=none
idle: root@node2$ systole resource create r0 ocf:sim:Service op monitor interval=4s
probe +1ms: root@node2$ systole maintenance on
then +100ms: root@node2$ systole maintenance off
