# A member that keeps running does not hide the held migration of the first one from the last.
seed 5
configure property set stonith-enabled=false
configure resource create a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group g
configure resource create b ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group g
configure resource create c ocf:sim:Service op monitor interval=4s --group g
configure constraint location g prefers node1=100
idle: slow node1 a migrate_to 5000
idle: root@node2$ systole resource ban g node1
then +1000ms: root@node2$ systole resource unmanage a
