# A resource that needs an interleaved clone leaves the node on which that clone has lost its prerequisite.
seed 1
configure property set stonith-enabled=false
configure resource create a ocf:sim:Service op monitor interval=4s clone
configure resource create b ocf:sim:Service op monitor interval=4s clone interleave=true
configure resource create c ocf:sim:Service op monitor interval=4s
configure constraint order a-clone then b-clone
configure constraint order b-clone then c
configure constraint colocation c with b-clone INFINITY
configure constraint location c prefers node3=50
idle: root@node3$ systole resource ban a-clone node3
