# After a refresh, the crashed web started while d was stopping, and b was never restarted.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create web ocf:sim:Service op monitor interval=4s
configure constraint location web prefers node2=50
configure resource create b ocf:sim:Service op monitor interval=4s
configure resource create d ocf:sim:Service op monitor interval=4s
configure constraint location b prefers node1=50
configure constraint location d prefers node1=50
configure constraint order web then b
configure constraint order b then d
idle: slow node1 d stop 3000
idle: crash node2 web 1
operation +1ms: root@node1$ systole resource refresh web
