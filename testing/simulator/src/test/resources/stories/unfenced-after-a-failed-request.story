# An operator's request to unfence a node, which has failed, must not prevent the unfencing after its next boot.
seed 1
setup voters 3
configure stonith create storage reservation pcmk_host_check=none meta migration-threshold=3
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: shut-down node2
operation +3ms: root@node2$ systole fence on node2 --no-wait
then +20000ms: repair node2
