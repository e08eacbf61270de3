# The move would only add an instance, so it is refused at once, and starts nothing.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s clone
idle: root@node1$ systole resource ban r0-clone node1
idle: root@node1$ systole resource ban r0-clone node3
idle: root@node1$ systole move r0-clone node1 --wait
