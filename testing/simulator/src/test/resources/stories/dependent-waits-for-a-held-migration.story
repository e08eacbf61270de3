# A hold interrupts a live migration, and the next member of the group does not start on its source.
seed 720195630000034
configure property set stonith-enabled=false
configure resource create a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group g
configure resource create b ocf:sim:Service op monitor interval=4s --group g
configure constraint location g prefers node1=100
idle: slow node1 a migrate_to 5000
idle: root@node2$ systole resource move g node2
then +1000ms: root@node2$ systole resource unmanage a
idle: root@node2$ systole resource clear g
idle: root@node2$ systole resource manage a
