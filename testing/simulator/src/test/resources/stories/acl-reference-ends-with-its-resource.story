# A permission for a deleted resource does not pass to the worker of that name. A rollback restores it.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
setup workers 1
idle: root@node1$ systole resource create node6 ocf:sim:Service
idle: root@node1$ cibadmin --modify --allow-create --xml-pipe <<< <configuration><acls><acl_role id='own'><acl_permission id='p' kind='write' reference='node6'/></acl_role><acl_target id='ana'><role id='own'/></acl_target></acls></configuration>
idle: root@node1$ systole property set enable-acl=true
idle: root@node2$ systole resource delete node6 --force
idle: ana@node2$ systole standby node6
