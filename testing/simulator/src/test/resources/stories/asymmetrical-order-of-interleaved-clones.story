# An interleaved instance starts only beside an instance of the clone before it, also under an asymmetrical order.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create first ocf:sim:Service op monitor interval=4s clone
configure resource create second ocf:sim:Service op monitor interval=4s clone interleave=true
configure constraint location first-clone avoids node3
configure constraint order first-clone then second-clone symmetrical=false
idle: wait 10
