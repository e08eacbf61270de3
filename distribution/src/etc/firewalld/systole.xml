<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Systole</short>
  <description>Traffic between the nodes of a Systole cluster that uses the default port, 3335. IGMP keeps multicast working through switches that snoop it.</description>
  <port protocol="udp" port="3335"/>
  <port protocol="udp" port="3435"/>
  <port protocol="tcp" port="3435"/>
  <port protocol="tcp" port="3535"/>
  <port protocol="tcp" port="3635"/>
  <protocol value="igmp"/>
</service>
