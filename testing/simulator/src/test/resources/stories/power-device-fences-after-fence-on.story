# A power device fences a node that is lost while it executes a `fence on` for itself: a late `on` only boots it.
seed 294
setup witness node3
configure stonith create power simulated pcmk_host_check=none meta migration-threshold=3
idle: shut-down node1
idle: root@node3$ stonith_admin --unfence node2 --no-wait --delay 5
then +32ms: repair node1
fencing +23ms: root@node2$ systole fence node2
