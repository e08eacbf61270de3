# Nothing starts on an unmanaged prerequisite whose start has failed.
seed 5
configure property set stonith-enabled=false
configure resource create a ocf:sim:Service op monitor interval=4s meta target-role=Stopped --group g
configure resource create b ocf:sim:Service op monitor interval=4s --group g
configure constraint location g prefers node1=100
idle: slow node1 a start 5000
idle: fail node1 a start 1
idle: root@node2$ systole resource enable a
then +1000ms: root@node2$ systole resource unmanage a
