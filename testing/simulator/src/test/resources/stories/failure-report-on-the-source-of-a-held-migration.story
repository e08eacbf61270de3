# A resource that has left by a live migration cannot be marked as failed on its source.
seed 720195630000034
configure property set stonith-enabled=false
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node1=100
idle: slow node1 r0 migrate_to 5000
idle: root@node2$ systole resource ban r0 node1
then +1000ms: root@node2$ systole resource unmanage r0
idle: root@node2$ systole resource fail r0 node1
idle: root@node2$ systole resource clear r0 --wait
