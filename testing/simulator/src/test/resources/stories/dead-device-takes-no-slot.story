# The start of a dead fence device held the only slot of batch-limit, and the services waited for its timeout.
seed 27040000678
setup voters 2
configure stonith create dead simulated pcmk_delay_max=3s pcmk_action_limit=-1 meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=dynamic-list meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node10 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node10 power
configure property set batch-limit=1
configure resource create r0 ocf:sim:Service op monitor interval=4s clone interleave=true clone-max=1
configure resource create r1 ocf:sim:Stateful op monitor interval=4s op monitor interval=3s role=Promoted promotable interleave=true ordered=true clone-max=1
configure resource create r2 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 clone clone-max=1
configure constraint location r2-clone prefers node2=50
idle: root@node1$ systole status
