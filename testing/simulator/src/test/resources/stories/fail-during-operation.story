# systole resource fail takes effect, although an operation of the resource is in progress.
seed 1
configure property set stonith-enabled=false
configure resource create a ocf:sim:Service op monitor interval=4s
configure constraint location a prefers node1=50
idle: slow node1 a start 3000
idle: root@node1$ systole resource update a size=2
operation #2 +20ms: root@node2$ systole resource fail a node1
