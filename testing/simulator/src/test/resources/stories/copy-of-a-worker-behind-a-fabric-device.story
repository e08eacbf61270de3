# A copy is not unfenced in place of a worker that a fabric device has left running.
seed 1
setup voters 3
setup workers 1
configure stonith create storage san pcmk_host_check=none meta provides=unfencing
configure property set no-quorum-policy=freeze
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node6=100
idle: isolate node6
then +500ms: copy node6 same
then: wait 40
