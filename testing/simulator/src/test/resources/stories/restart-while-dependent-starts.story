# A resource that restarts while its dependent is starting stops only after that dependent.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint order r0 then r1
configure constraint location r1 prefers node1=10
idle: slow node1 r1 start 3000
idle: root@node1$ systole resource update r1 size=9
operation #2 +20ms: root@node2$ systole resource update r0 size=3
