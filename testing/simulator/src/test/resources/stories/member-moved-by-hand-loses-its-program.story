# "Not installed" does not count as stopped after a hold merely because an earlier member of the group is stopped there.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create ip ocf:sim:Service op monitor interval=4s --group g
configure resource create web ocf:sim:Service op monitor interval=4s --group g
configure constraint location g prefers node1=50
idle: root@node2$ systole maintenance on
idle: move-by-hand node3 web
idle: remove-program node3 web
idle: root@node2$ systole maintenance off --yes
idle: repair node3
