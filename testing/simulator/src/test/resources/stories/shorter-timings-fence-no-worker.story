# Shorter timings must not get a worker fenced that still sends its heartbeats at the earlier interval.
seed 1
setup voters 1
setup workers 2
configure stonith create power simulated pcmk_host_check=none
idle: root@node1$ systole timings keepalive=4s deadtime=20s
idle: root@node1$ systole timings keepalive=250ms deadtime=1500ms
