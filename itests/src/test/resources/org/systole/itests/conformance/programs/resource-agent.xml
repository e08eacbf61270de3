<?xml version="1.0"?>
<resource-agent name="Recorder">
  <version>1.1</version>
  <shortdesc lang="en">Records its calls</shortdesc>
  <parameters>
    <parameter name="fixed"><content type="string"/></parameter>
    <parameter name="tunable" reloadable="1"><content type="string"/></parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s"/>
    <action name="stop" timeout="20s"/>
    <action name="monitor" timeout="20s"/>
    <action name="promote" timeout="20s"/>
    <action name="demote" timeout="20s"/>
    <action name="notify" timeout="20s"/>
    <action name="migrate_to" timeout="20s"/>
    <action name="migrate_from" timeout="20s"/>
    <action name="reload-agent" timeout="20s"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="20s"/>
  </actions>
</resource-agent>
