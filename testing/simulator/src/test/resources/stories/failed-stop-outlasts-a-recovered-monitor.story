# A monitor that fails and recovers after a failed stop does not end on-fail=block.
seed 27020000227
configure stonith create storage san pcmk_host_check=none meta provides=unfencing migration-threshold=3
configure resource create r0 ocf:sim:Service op monitor interval=4s on-fail=block op stop on-fail=block op start on-fail=standby clone interleave=true clone-max=1
idle: fail node2 r0 stop 1
idle: root@node2$ systole resource restart r0
then +3ms: fail node2 r0 monitor 1
