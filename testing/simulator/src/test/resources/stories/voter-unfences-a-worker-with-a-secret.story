# A worker with the workers' key registers with the reservation itself. A voter must operate the device with the password.
seed 1
setup voters 3
setup workers 1
setup workers-key true
configure stonith create storage reservation pcmk_host_check=none meta migration-threshold=3
configure stonith create fabric san pcmk_host_check=none password=right-12345 meta provides=unfencing migration-threshold=3
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: shut-down node6
idle: repair node6
