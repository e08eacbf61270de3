# Without quorum and with freeze, a service must not stop to make room for one of an absent node.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure property set no-quorum-policy=freeze
configure resource create db ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint colocation add web with db score=-INFINITY
configure constraint location db prefers node1=100
configure constraint location web prefers node3=100
idle: power-cut node1 node2
