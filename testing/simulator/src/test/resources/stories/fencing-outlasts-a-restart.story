# The target's process restarts during a fencing. No outlet of the first level stays off.
seed 1
setup deadtime-ms 1000
setup switch-ms 12000
configure stonith create first simulated pcmk_host_list=node2 ;; stonith create power simulated pcmk_host_check=none ;; stonith level add 1 node2 first ;; stonith level add 2 node2 power
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: kill node2
