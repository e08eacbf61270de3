# A member's target-role in an unchanged file does not end the hold on its group.
seed 1
setup voters 3
configure stonith create power simulated pcmk_host_check=none
configure resource create disk ocf:sim:Service op monitor interval=4s meta target-role=Started
configure resource create web ocf:sim:Service op monitor interval=4s
configure group create both disk web
idle: root@node1$ cibadmin --query --scope configuration > cib.xml
idle: root@node1$ systole resource disable both
idle: root@node2$ systole apply -f cib.xml
idle: root@node2$ cibadmin --replace --scope configuration --xml-file cib.xml
idle: root@node1$ systole resource enable both
