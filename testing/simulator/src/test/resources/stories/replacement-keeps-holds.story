# XML that was saved before a hold does not end it.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s
configure resource create web ocf:sim:Service op monitor interval=4s
idle: root@node1$ cibadmin --query --scope configuration > cib.xml
idle: root@node1$ systole resource disable disk
idle: root@node1$ systole resource defaults is-managed=false
idle: root@node2$ cibadmin --replace --scope configuration --xml-file cib.xml
