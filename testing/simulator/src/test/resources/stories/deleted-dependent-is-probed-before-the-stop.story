# A dependent is deleted before its probe after a refresh. Its prerequisite stops only after it.
seed 27040000433
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure resource create r2 ocf:sim:Service op monitor interval=4s
configure constraint order r1 then r2
configure constraint colocation r2 with r1 INFINITY
idle: root@node1$ systole resource refresh r2
then +10ms: root@node3$ systole batch --force <<< resource delete r2 ;; resource delete r1
