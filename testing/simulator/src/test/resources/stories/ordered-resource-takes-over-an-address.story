# The probe of b waits until a has released the address, so the stop of a must not wait for it.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create a ocf:sim:Service ip=192.0.2.1 op monitor interval=4s
idle: root@node1$ systole batch --force --yes <<< resource update a ip=192.0.2.2 size=2 ;; resource create b ocf:sim:Service ip=192.0.2.1 op monitor interval=4s ;; constraint order a then b
