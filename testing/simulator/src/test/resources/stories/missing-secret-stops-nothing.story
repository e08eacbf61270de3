# A running resource is left alone, and keeps the value that it was started with.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ systole resource update r0 password=right-1
idle: root@node1$ systole resource update r0 password=lrm://
idle: root@node2$ systole secret set r0 password <<< right-2
idle: root@node2$ cibsecret delete r0 password --no-cib
idle: root@node2$ systole resource restart r0
idle: root@node2$ systole constraint location r0 prefers node3=500
idle: root@node2$ systole resource disable r0
idle: root@node2$ systole resource enable r0
idle: root@node2$ systole secret set r0 password <<< right-3
idle: root@node2$ systole secret delete r0 password
