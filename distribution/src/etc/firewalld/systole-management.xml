<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Systole management</short>
  <description>The console, Jolokia, remote JMX and the metrics of a Systole node. They listen only on 127.0.0.1 unless management.conf names another address.</description>
  <port protocol="tcp" port="7630"/>
  <port protocol="tcp" port="8778"/>
  <port protocol="tcp" port="8779"/>
  <port protocol="tcp" port="9664"/>
</service>
