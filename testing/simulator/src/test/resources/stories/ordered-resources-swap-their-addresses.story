# The probe of b on node1 waits until a has released the address there, so the stop of a must not wait for it.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create a ocf:sim:Service ip=192.0.2.1 op monitor interval=4s
configure resource create b ocf:sim:Service ip=192.0.2.2 op monitor interval=4s
configure constraint location a prefers node1=50
configure constraint location b prefers node2=50
configure constraint order a then b
idle: root@node1$ systole batch --force --yes <<< resource update a ip=192.0.2.2 size=2 ;; resource update b ip=192.0.2.1 size=2
