# A prerequisite that is found stopped does not start beneath a dependent whose probe is slower.
seed 5
configure property set stonith-enabled=false
configure resource create a ocf:sim:Service op monitor interval=4s --group g
configure resource create b ocf:sim:Service op monitor interval=4s --group g
configure constraint location g prefers node1=100
idle: slow node1 b probe 3000
idle: root@node2$ systole resource refresh g
probe: crash node1 a 1
