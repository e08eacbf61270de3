# A resource without any operation gets the agent's recommended monitor.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service --no-default-ops
configure resource remove-op web monitor
configure constraint location web prefers node2=50
idle: crash node2 web 1
idle: root@node1$ systole standby node2
