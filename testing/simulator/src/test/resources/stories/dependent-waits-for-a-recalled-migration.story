# A resource that is being sent away does not count as running, even if the move is withdrawn.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create a ocf:sim:Service op monitor interval=4s meta allow-migrate=true --group web
configure resource create b ocf:sim:Service op monitor interval=4s --group web
configure constraint location web prefers node1=500
idle: slow node1 a migrate_to 50
idle: root@node1$ crm_resource -r web --move -N node2
operation #2 +20ms: root@node2$ systole resource clear web
