# A service that was found running without its secret cannot be deleted or renamed. After its parameter is deleted, it is
# not stopped with the reference.
seed 1
configure stonith create power simulated pcmk_host_check=none
idle: start-by-hand node2 r0
then +10ms: root@node1$ systole resource create r0 ocf:sim:Service password=lrm:// op monitor interval=4s
idle: root@node2$ systole resource delete r0
idle: root@node2$ systole resource delete r0 --force
idle: root@node2$ systole batch --force <<< resource delete r0 ;; resource create r0b ocf:sim:Service password=lrm://
idle: crash node2 r0 1
idle: root@node2$ systole resource refresh r0
idle: root@node2$ systole resource delete r0
idle: start-by-hand node3 r1
then +10ms: root@node1$ systole resource create r1 ocf:sim:Service password=lrm:// op monitor interval=4s
idle: root@node2$ systole resource update r1 password=
idle: root@node2$ systole resource refresh r1
