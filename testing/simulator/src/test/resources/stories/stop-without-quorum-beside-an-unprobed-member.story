# The stop of r2b does not wait for the probe of r2a, which a node without quorum does not carry out.
seed 475445936000056
setup agent-ms 200
setup plan-ms 4
configure stonith create storage reservation meta migration-threshold=3 ;; stonith create power simulated pcmk_host_check=none meta migration-threshold=3 ;; stonith level add 1 node1 storage power ;; stonith level add 1 node2 storage power ;; stonith level add 1 node3 storage power ;; stonith level add 1 node10 storage power
configure resource create ping ocf:sim:Ping op monitor interval=4s clone
configure resource create r2a ocf:sim:Service op monitor interval=4s on-fail=stop meta allow-migrate=true --group r2
configure resource create r2b ocf:sim:Service op monitor interval=4s on-fail=restart meta allow-migrate=true --group r2
idle: isolate node2
idle: root@node1$ systole resource defaults is-managed=false --safe
idle: root@node1$ systole resource refresh
probe +2ms: crash node3 r2a 1
idle: root@node3$ systole resource defaults is-managed=true --yes
then +9ms: power-cut node1
