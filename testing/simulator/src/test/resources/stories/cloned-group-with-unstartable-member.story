# A member that can start nowhere does not make the instances of a cloned group swap their nodes endlessly.
seed 27030000158
setup agent-ms 1500
setup plan-ms 300
setup slow-agents node2 stop
setup spares 1
setup voters 3
setup watchdog-s 20
setup workers-key true
configure property set stonith-watchdog-timeout=-1
configure resource create r0 ocf:sim:Service op monitor interval=4s op start on-fail=fence clone interleave=true clone-max=2
configure constraint location r0-clone prefers node3=50
configure resource create r3a ocf:sim:Service op monitor interval=4s --group r3
configure resource create r3b ocf:sim:Service op monitor interval=4s op stop on-fail=block --group r3
configure clone create r3 interleave=true clone-max=2
configure constraint colocation r3-clone with r0-clone INFINITY
configure constraint location r3-clone prefers node1=INFINITY
idle: root@node2$ systole resource update r3b size=45340 password=- <<< right-size45340
operation #2 +72ms: root@node1$ cibsecret delete r3b password --no-cib
then +2ms: root@node3$ systole resource restart r3b
