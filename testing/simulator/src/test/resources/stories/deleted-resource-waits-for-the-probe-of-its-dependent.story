# A deleted resource stops after its dependent, also while a refresh has made that one's state unknown.
seed 27020000425
setup voters 1
configure stonith create feed-a simulated pcmk_host_check=dynamic-list meta migration-threshold=3 ;; stonith create feed-b simulated login=admin password=right-0 meta migration-threshold=3 ;; stonith level add 1 node1 feed-a feed-b ;; stonith level add 1 node10 feed-a feed-b
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure resource create r1 ocf:sim:Service op monitor interval=4s meta failure-timeout=30s
configure constraint order r0 then r1
idle: root@node1$ crm_resource -r r1 --refresh
then +6ms: root@node1$ systole resource delete r0 --force
