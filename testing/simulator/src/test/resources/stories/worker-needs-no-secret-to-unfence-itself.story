# A worker with the workers' key gets no password of a device, so a device that it must operate itself may not get one.
seed 1
setup voters 3
setup workers 1
setup workers-key true
configure stonith create storage reservation pcmk_host_check=none meta migration-threshold=3
configure resource create web ocf:sim:Service op monitor interval=4s clone
idle: root@node1$ systole secret set storage password <<< right-12345
idle: root@node1$ cibsecret set storage password right-23456
idle: root@node1$ systole stonith update storage password=right-34567
idle: shut-down node6
idle: repair node6
