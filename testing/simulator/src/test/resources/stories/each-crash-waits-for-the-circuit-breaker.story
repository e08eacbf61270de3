# A service that keeps crashing with on-fail=fence trips the circuit breaker twice. Its dependent waits for each fencing.
seed 1
setup boot-ms 8000
configure stonith create power simulated pcmk_host_check=none
configure resource create base ocf:sim:Service op monitor interval=4s on-fail=fence clone
configure resource create app ocf:sim:Service op monitor interval=4s clone interleave=true
configure constraint order base-clone then app-clone
configure constraint colocation app-clone with base-clone INFINITY
idle: crash node3 base 5
