# The agents validate a new value of a stored secret, whichever command sets it.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node3$ cibsecret set r0 password right-1
idle: root@node2$ systole secret set r0 password <<< wrong-2
idle: root@node2$ systole resource update r0 password=- <<< wrong-3
