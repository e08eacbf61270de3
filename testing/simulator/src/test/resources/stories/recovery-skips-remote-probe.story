# The recovery of a failed resource does not wait for a dependent's slow probe on a third node.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create a ocf:sim:Service op monitor interval=4s --group g
configure resource create b ocf:sim:Service op monitor interval=4s
configure constraint order g then b
configure constraint location g prefers node1=50
idle: slow node3 b probe 15000
idle: root@node1$ systole resource refresh b node=node3
probe +20ms: crash node1 a 1
