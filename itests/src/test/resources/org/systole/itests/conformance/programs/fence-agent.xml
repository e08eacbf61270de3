<?xml version="1.0"?>
<resource-agent name="fence_recorder">
  <version>1.1</version>
  <shortdesc lang="en">Records its calls</shortdesc>
  <parameters>
    <parameter name="action"><content type="string"/></parameter>
    <parameter name="label"><content type="string"/></parameter>
    <parameter name="plug"><content type="string"/></parameter>
    <parameter name="port"><content type="string"/></parameter>
    <parameter name="outlet"><content type="string"/></parameter>
    <parameter name="password"><content type="string"/></parameter>
  </parameters>
  <actions>
    <action name="on" timeout="20s"/>
    <action name="off" timeout="20s"/>
    <action name="reboot" timeout="20s"/>
    <action name="status" timeout="20s"/>
    <action name="list" timeout="20s"/>
    <action name="monitor" timeout="20s"/>
    <action name="metadata" timeout="20s"/>
  </actions>
</resource-agent>
