# A move to a node in maintenance is refused at once, although the cluster is busy with a failing device.
seed 438660177000139
configure stonith create dead simulated pcmk_host_check=none login=admin password=right-0 meta migration-threshold=3 ;; stonith create power simulated meta migration-threshold=3 ;; stonith level add 1 node1 dead ;; stonith level add 1 node2 dead ;; stonith level add 1 node3 dead ;; stonith level add 1 node10 dead ;; stonith level add 2 node1 power ;; stonith level add 2 node2 power ;; stonith level add 2 node3 power ;; stonith level add 2 node10 power
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=standby op stop on-fail=block op start on-fail=stop
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=stop op stop on-fail=block op start on-fail=standby clone clone-max=2
configure systole maintenance on node2
idle: root@node2$ systole resource ban r1-clone node3
idle: root@node1$ systole move r1-clone node2
