# The defaults do not apply to a deleted resource, so its failed stop is handled like any other.
seed 16694000112
setup spares 1
configure stonith create power simulated pcmk_host_list=node1,node2,node10 meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block
idle: remove-program node2 r0
idle: root@node2$ systole resource defaults is-managed=false
idle: root@node2$ systole batch --force <<< resource delete r0 ;; resource create r0b ocf:sim:Service password=lrm:// op monitor interval=4s
