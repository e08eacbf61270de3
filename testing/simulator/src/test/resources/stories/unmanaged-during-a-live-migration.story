# No node monitors a resource that becomes unmanaged during its live migration, so --wait does not wait for that.
seed 438660177000129
configure stonith create storage reservation meta migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s op stop on-fail=block op start on-fail=fence meta allow-migrate=true migration-threshold=3
configure resource create r1 ocf:sim:Service op monitor interval=4s on-fail=fence op start on-fail=standby meta allow-migrate=true migration-threshold=2
configure systole maintenance on node1
idle: root@node2$ systole standby node2 --expect=fresh
then +16ms: root@node2$ systole resource defaults is-managed=true --wait
operation +11ms: root@node2$ systole resource defaults is-managed=false
