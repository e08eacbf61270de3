# A failed unfencing says nothing about the fencing of that node.
seed 786511632000340
setup voters 2
configure stonith create power simulated meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s meta migration-threshold=3 failure-timeout=30s
idle: root@node2$ stonith_admin --unfence node2 --no-wait
fencing +14ms: kill node2
idle: power-cut node2
