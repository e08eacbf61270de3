# A confirmation that is recorded when quorum returns is not the result of a request that came later.
seed 1
setup switch-ms 4000
configure stonith create power simulated pcmk_host_check=none
idle: power-cut node3
idle: root@node2$ systole fence off node1 --no-wait
idle: switch-on node1
then: root@node2$ stonith_admin --fence node1
then +50ms: repair node3
