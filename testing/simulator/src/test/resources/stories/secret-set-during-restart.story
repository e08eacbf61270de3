# A value that the agent rejects is refused between the stop and the start of a restart.
seed 1
setup agent-ms 3000
setup script-agents true
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s
configure group create g0 r1 r0
idle: root@node1$ systole secret set r0 password <<< right-1
idle: root@node1$ systole resource restart g0
operation #2 +50ms: root@node2$ systole secret set r0 password <<< wrong-2
