# Once r1 had stopped, its node looked like a spare, and r0 went there and not to the announced node.
seed 33000000416
setup agent-ms 200
setup boot-ms 30000
setup deadtime-ms 1000
setup spares 1
setup voters 3
setup watchdog-s 10
setup workers-key true
configure property set stonith-watchdog-timeout=70s
configure property set no-quorum-policy=suicide
configure property set no-quorum-grace=0
configure resource create ping ocf:sim:Ping op monitor interval=4s clone
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=block op stop on-fail=block meta failure-timeout=30s
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=block
configure constraint order r0 then r1
configure constraint location r1 rule score=300 rack eq b
idle: power-cut node1
