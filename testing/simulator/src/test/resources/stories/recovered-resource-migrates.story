# The monitor of r0 passes again before its stop. Its migration was refused for ever, and r1 stayed down.
seed 27080000309
setup slow-agents node1 stop
setup voters 2
configure stonith create power simulated pcmk_host_check=none meta migration-threshold=3
configure resource defaults migration-threshold=4
configure resource create r0 ocf:sim:Service op monitor interval=4s meta allow-migrate=true
configure constraint location r0 prefers node1=500
configure resource create r1 ocf:sim:Service op monitor interval=4s op monitor interval=3s role=Promoted promotable
configure constraint order r0 then r1-clone
idle: crash node1 r0 12
idle: remove-program node2 r0
operation #2 +5398ms: repair node2
