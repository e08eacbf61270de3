# Neither a rollback nor a replacement that omits enable-acl ends the ACLs.
seed 1
configure stonith create power simulated pcmk_host_check=none
configure resource create r0 ocf:sim:Service op monitor interval=4s
idle: root@node1$ cibadmin --query --scope configuration > cib.xml
idle: root@node1$ systole property set enable-acl=false
idle: root@node1$ systole property set enable-acl=true
idle: root@node2$ systole config rollback 0.3 --yes
idle: root@node2$ systole config rollback 0.2 --yes
idle: root@node2$ cibadmin --replace --scope configuration --xml-file cib.xml
idle: root@node2$ cibadmin --replace --xml-text '<cluster_property_set id="cib-bootstrap-options"/>'
idle: root@node2$ cibadmin --delete --xml-text '<cluster_property_set id="cib-bootstrap-options"/>'
idle: root@node2$ systole property unset enable-acl
