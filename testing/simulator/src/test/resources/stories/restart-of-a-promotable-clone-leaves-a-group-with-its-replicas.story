# A group that prefers the unpromoted role stays while the promotion scores vanish and return.
seed 3
setup agent-ms 1500
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable ordered=true
configure resource create r1a ocf:sim:Service op monitor interval=4s --group r1
configure resource create r1b ocf:sim:Service op monitor interval=4s --group r1
configure constraint colocation r1 with Unpromoted r0-clone 100
configure constraint location r1 prefers node3=50
idle: root@node2$ crm_resource -r r0-clone --restart
