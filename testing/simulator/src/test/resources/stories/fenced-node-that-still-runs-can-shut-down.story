# A node that still runs after it was declared down must be rebooted, so its shutdown does not wait for the cluster.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
configure constraint location r0 avoids node3
idle: break-devices
then: isolate node3
then +20000ms: root@node1$ systole fence confirm node3 --is-off
then +2000ms: repair node3
then +5000ms: root@node1$ systole diagnose
then: shut-down node3
