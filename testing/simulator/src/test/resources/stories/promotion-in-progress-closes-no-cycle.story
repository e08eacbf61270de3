# An optional order is given up if it closes a cycle, also where another one has been given up before.
seed 283190515000163
setup boot-ms 30000
setup slow-agents node3 promote demote
setup spares 1
setup switch-ms 4000
setup voters 3
setup watchdog-s 20
configure stonith create feed-a simulated pcmk_host_check=dynamic-list pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create feed-b simulated pcmk_host_list=node1,node2,node3,node10 login=admin password=right-0 pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith level add 1 node1 feed-a feed-b ;; stonith level add 1 node2 feed-a feed-b ;; stonith level add 1 node3 feed-a feed-b ;; stonith level add 1 node10 feed-a feed-b
configure property set failure-retry=false
configure resource create ping ocf:sim:Ping op monitor interval=4s meta migration-threshold=3 failure-timeout=30s clone
configure resource create r0 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 failure-timeout=30s clone interleave=true clone-max=2
configure constraint location r0-clone rule score=-INFINITY not_defined pingd or pingd lt 1
configure resource create r1 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted meta migration-threshold=3 failure-timeout=30s promotable interleave=true ordered=true notify=true clone-max=1
configure constraint colocation r1-clone with r0-clone -100
configure constraint location r1-clone prefers node3=50
idle: root@node2$ systole batch <<< stonith update feed-b password=right-29316 --store-secrets
then +19ms: root@node2$ systole secret set r1 password --safe <<< right-95587
then +2ms: root@node3$ systole stonith update feed-b password=- <<< right-23442
operation +4ms: root@node2$ systole stonith update feed-b password=- --safe <<< right-99599
then +4ms: root@node1$ systole config rollback 0.4 --yes
then +32ms: root@node1$ systole batch --safe <<< resource update ping password=right-87386 --store-secrets
operation #2: root@node1$ systole stonith update feed-b password=- --safe <<< right-30476
then +12ms: root@node1$ systole stonith update feed-b password=right-71353
then +27ms: root@node1$ systole resource restart r1
operation +12ms: root@node3$ systole stonith update feed-b password=- <<< right-93185
operation: root@node2$ systole stonith update feed-b password=- <<< right-74503
operation +6ms: root@node3$ cibsecret set ping password right-53257
then +3ms: root@node2$ systole resource update r1 password=lrm:// --expect=fresh
then +37ms: root@node3$ systole stonith update feed-b password=- --safe <<< right-57689
then +16ms: root@node2$ cibsecret set feed-b password right-94036
then: root@node1$ cibsecret delete r1 password --no-cib
then +4ms: root@node2$ systole resource restart ping
then +26ms: root@node1$ systole batch --safe <<< resource update ping password=wrong-29257 --store-secrets
then +4ms: root@node2$ systole secret delete r1 password
then +2ms: root@node1$ systole resource create n1 ocf:sim:Service password=lrm:// op monitor interval=4s --safe
then +20ms: root@node3$ systole config rollback 0.11
