# The dry run of a drain of all nodes is refused if the drain would be.
seed 1
configure stonith create power simulated pcmk_host_check=none
idle: viewer@node3$ systole drain --all
