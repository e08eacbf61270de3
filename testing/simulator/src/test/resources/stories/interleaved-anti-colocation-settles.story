# An interleaved clone that prefers to avoid another clone comes to rest.
seed 572731683000040
setup agent-ms 200
configure resource create r0 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted op start on-fail=fence meta migration-threshold=1 promotable interleave=true ordered=true
configure resource create r1 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted on-fail=restart op stop on-fail=block promotable interleave=true ordered=true notify=true clone-max=1
configure constraint colocation r1-clone with r0-clone -100
idle: wait 1
