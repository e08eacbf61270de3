# The move of a clone's only instance keeps its constraint if the instance would move back.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create db ocf:sim:Service op monitor interval=4s clone clone-max=1
configure constraint location db-clone prefers node1=500
idle: root@node1$ systole move db-clone node2
