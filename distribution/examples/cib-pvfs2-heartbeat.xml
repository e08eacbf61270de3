<?xml version="1.0"?>
<!--
  The cluster of cib-pvfs2.xml as it was written for Heartbeat 2: four PVFS2 servers on five nodes, one of them spare.
  crm_verify -x lists its conversions, and how to create the storage spaces. New clusters should start from cib-pvfs2.xml.
-->
<cib admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <attributes>
          <nvpair id="option-symmetric" name="symmetric-cluster" value="true"/>
          <nvpair id="option-no-quorum" name="no-quorum-policy" value="freeze"/>
          <nvpair id="option-stickiness" name="default-resource-stickiness" value="200"/>
          <nvpair id="option-failure-stickiness" name="default-resource-failure-stickiness" value="0"/>
          <nvpair id="option-stonith" name="stonith-enabled" value="true"/>
          <nvpair id="option-stonith-action" name="stonith-action" value="reboot"/>
          <nvpair id="option-timeout" name="default-action-timeout" value="60s"/>
          <nvpair id="option-managed" name="is-managed-default" value="true"/>
        </attributes>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <group id="server0">
        <primitive id="server0_notify" class="ocf" provider="external" type="PVFS2-notify">
          <instance_attributes id="server0_notify_values">
            <attributes>
              <nvpair id="server0_notify_conf_dir" name="conf_dir" value="/etc/pvfs2"/>
              <nvpair id="server0_notify_fsname" name="fsname" value="pvfs2-fs"/>
              <nvpair id="server0_notify_firsthost" name="firsthost" value="node1"/>
              <nvpair id="server0_notify_title" name="title" value="server0"/>
            </attributes>
          </instance_attributes>
        </primitive>
        <primitive id="server0_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server0_address_values">
            <attributes>
              <nvpair id="server0_address_ip" name="ip" value="192.168.77.101"/>
              <nvpair id="server0_address_cidr_netmask" name="cidr_netmask" value="24"/>
              <nvpair id="server0_address_nic" name="nic" value="eth0"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server0_address_monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server0_fs" class="ocf" provider="external" type="Filesystem">
          <instance_attributes id="server0_fs_values">
            <attributes>
              <nvpair id="server0_fs_device" name="device" value="/dev/disk/by-label/label0"/>
              <nvpair id="server0_fs_directory" name="directory" value="/san/0"/>
              <nvpair id="server0_fs_fstype" name="fstype" value="ext4"/>
              <nvpair id="server0_fs_options" name="options" value="rw"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server0_fs_monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server0_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server0_daemon_values">
            <attributes>
              <nvpair id="server0_daemon_fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
              <nvpair id="server0_daemon_alias" name="alias" value="virtual1"/>
              <nvpair id="server0_daemon_ip" name="ip" value="192.168.77.101"/>
              <nvpair id="server0_daemon_port" name="port" value="3334"/>
              <nvpair id="server0_daemon_pidfile" name="pidfile" value="/run/virtual1.pvfs2.pid"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server0_daemon_monitor" name="monitor" interval="10s" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <group id="server1">
        <primitive id="server1_notify" class="ocf" provider="external" type="PVFS2-notify">
          <instance_attributes id="server1_notify_values">
            <attributes>
              <nvpair id="server1_notify_conf_dir" name="conf_dir" value="/etc/pvfs2"/>
              <nvpair id="server1_notify_fsname" name="fsname" value="pvfs2-fs"/>
              <nvpair id="server1_notify_firsthost" name="firsthost" value="node2"/>
              <nvpair id="server1_notify_title" name="title" value="server1"/>
            </attributes>
          </instance_attributes>
        </primitive>
        <primitive id="server1_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server1_address_values">
            <attributes>
              <nvpair id="server1_address_ip" name="ip" value="192.168.77.102"/>
              <nvpair id="server1_address_cidr_netmask" name="cidr_netmask" value="24"/>
              <nvpair id="server1_address_nic" name="nic" value="eth0"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server1_address_monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server1_fs" class="ocf" provider="external" type="Filesystem">
          <instance_attributes id="server1_fs_values">
            <attributes>
              <nvpair id="server1_fs_device" name="device" value="/dev/disk/by-label/label1"/>
              <nvpair id="server1_fs_directory" name="directory" value="/san/1"/>
              <nvpair id="server1_fs_fstype" name="fstype" value="ext4"/>
              <nvpair id="server1_fs_options" name="options" value="rw"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server1_fs_monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server1_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server1_daemon_values">
            <attributes>
              <nvpair id="server1_daemon_fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
              <nvpair id="server1_daemon_alias" name="alias" value="virtual2"/>
              <nvpair id="server1_daemon_ip" name="ip" value="192.168.77.102"/>
              <nvpair id="server1_daemon_port" name="port" value="3334"/>
              <nvpair id="server1_daemon_pidfile" name="pidfile" value="/run/virtual2.pvfs2.pid"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server1_daemon_monitor" name="monitor" interval="10s" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <group id="server2">
        <primitive id="server2_notify" class="ocf" provider="external" type="PVFS2-notify">
          <instance_attributes id="server2_notify_values">
            <attributes>
              <nvpair id="server2_notify_conf_dir" name="conf_dir" value="/etc/pvfs2"/>
              <nvpair id="server2_notify_fsname" name="fsname" value="pvfs2-fs"/>
              <nvpair id="server2_notify_firsthost" name="firsthost" value="node3"/>
              <nvpair id="server2_notify_title" name="title" value="server2"/>
            </attributes>
          </instance_attributes>
        </primitive>
        <primitive id="server2_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server2_address_values">
            <attributes>
              <nvpair id="server2_address_ip" name="ip" value="192.168.77.103"/>
              <nvpair id="server2_address_cidr_netmask" name="cidr_netmask" value="24"/>
              <nvpair id="server2_address_nic" name="nic" value="eth0"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server2_address_monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server2_fs" class="ocf" provider="external" type="Filesystem">
          <instance_attributes id="server2_fs_values">
            <attributes>
              <nvpair id="server2_fs_device" name="device" value="/dev/disk/by-label/label2"/>
              <nvpair id="server2_fs_directory" name="directory" value="/san/2"/>
              <nvpair id="server2_fs_fstype" name="fstype" value="ext4"/>
              <nvpair id="server2_fs_options" name="options" value="rw"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server2_fs_monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server2_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server2_daemon_values">
            <attributes>
              <nvpair id="server2_daemon_fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
              <nvpair id="server2_daemon_alias" name="alias" value="virtual3"/>
              <nvpair id="server2_daemon_ip" name="ip" value="192.168.77.103"/>
              <nvpair id="server2_daemon_port" name="port" value="3334"/>
              <nvpair id="server2_daemon_pidfile" name="pidfile" value="/run/virtual3.pvfs2.pid"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server2_daemon_monitor" name="monitor" interval="10s" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <group id="server3">
        <primitive id="server3_notify" class="ocf" provider="external" type="PVFS2-notify">
          <instance_attributes id="server3_notify_values">
            <attributes>
              <nvpair id="server3_notify_conf_dir" name="conf_dir" value="/etc/pvfs2"/>
              <nvpair id="server3_notify_fsname" name="fsname" value="pvfs2-fs"/>
              <nvpair id="server3_notify_firsthost" name="firsthost" value="node4"/>
              <nvpair id="server3_notify_title" name="title" value="server3"/>
            </attributes>
          </instance_attributes>
        </primitive>
        <primitive id="server3_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server3_address_values">
            <attributes>
              <nvpair id="server3_address_ip" name="ip" value="192.168.77.104"/>
              <nvpair id="server3_address_cidr_netmask" name="cidr_netmask" value="24"/>
              <nvpair id="server3_address_nic" name="nic" value="eth0"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server3_address_monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server3_fs" class="ocf" provider="external" type="Filesystem">
          <instance_attributes id="server3_fs_values">
            <attributes>
              <nvpair id="server3_fs_device" name="device" value="/dev/disk/by-label/label3"/>
              <nvpair id="server3_fs_directory" name="directory" value="/san/3"/>
              <nvpair id="server3_fs_fstype" name="fstype" value="ext4"/>
              <nvpair id="server3_fs_options" name="options" value="rw"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server3_fs_monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server3_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server3_daemon_values">
            <attributes>
              <nvpair id="server3_daemon_fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
              <nvpair id="server3_daemon_alias" name="alias" value="virtual4"/>
              <nvpair id="server3_daemon_ip" name="ip" value="192.168.77.104"/>
              <nvpair id="server3_daemon_port" name="port" value="3334"/>
              <nvpair id="server3_daemon_pidfile" name="pidfile" value="/run/virtual4.pvfs2.pid"/>
            </attributes>
          </instance_attributes>
          <operations>
            <op id="server3_daemon_monitor" name="monitor" interval="10s" timeout="30s"/>
          </operations>
        </primitive>
      </group>
      <clone id="fencing">
        <instance_attributes id="fencing_values">
          <attributes>
            <nvpair id="fencing_clone_max" name="clone_max" value="5"/>
            <nvpair id="fencing_clone_node_max" name="clone_node_max" value="1"/>
          </attributes>
        </instance_attributes>
        <primitive id="power_strip" class="stonith" type="fence_apc_snmp" provider="heartbeat">
          <operations>
            <op id="power_strip_monitor" name="monitor" interval="60s" timeout="20s" prereq="nothing"/>
            <op id="power_strip_start" name="start" timeout="20s" prereq="nothing"/>
          </operations>
          <instance_attributes id="power_strip_values">
            <attributes>
              <nvpair id="power_strip_ip" name="ip" value="192.168.78.100"/>
              <nvpair id="power_strip_community_file" name="community_file" value="/etc/systole/apc.community"/>
              <nvpair id="power_strip_pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2;node3:3;node4:4;node5:5"/>
            </attributes>
          </instance_attributes>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="run_server0" rsc="server0">
        <rule id="prefer_server0" score="100">
          <expression id="prefer_server0_node" attribute="#uname" operation="eq" value="node1"/>
        </rule>
      </rsc_location>
      <rsc_order id="server0_address_first" from="server0_address" action="start" type="before" to="server0_daemon"/>
      <rsc_order id="server0_fs_first" from="server0_fs" action="start" type="before" to="server0_daemon"/>
      <rsc_order id="server0_fs_last" from="server0_daemon" action="stop" type="before" to="server0_fs"/>
      <rsc_order id="server0_address_last" from="server0_daemon" action="stop" type="before" to="server0_address"/>
      <rsc_location id="run_server1" rsc="server1">
        <rule id="prefer_server1" score="100">
          <expression id="prefer_server1_node" attribute="#uname" operation="eq" value="node2"/>
        </rule>
      </rsc_location>
      <rsc_order id="server1_address_first" from="server1_address" action="start" type="before" to="server1_daemon"/>
      <rsc_order id="server1_fs_first" from="server1_fs" action="start" type="before" to="server1_daemon"/>
      <rsc_order id="server1_fs_last" from="server1_daemon" action="stop" type="before" to="server1_fs"/>
      <rsc_order id="server1_address_last" from="server1_daemon" action="stop" type="before" to="server1_address"/>
      <rsc_location id="run_server2" rsc="server2">
        <rule id="prefer_server2" score="100">
          <expression id="prefer_server2_node" attribute="#uname" operation="eq" value="node3"/>
        </rule>
      </rsc_location>
      <rsc_order id="server2_address_first" from="server2_address" action="start" type="before" to="server2_daemon"/>
      <rsc_order id="server2_fs_first" from="server2_fs" action="start" type="before" to="server2_daemon"/>
      <rsc_order id="server2_fs_last" from="server2_daemon" action="stop" type="before" to="server2_fs"/>
      <rsc_order id="server2_address_last" from="server2_daemon" action="stop" type="before" to="server2_address"/>
      <rsc_location id="run_server3" rsc="server3">
        <rule id="prefer_server3" score="100">
          <expression id="prefer_server3_node" attribute="#uname" operation="eq" value="node4"/>
        </rule>
      </rsc_location>
      <rsc_order id="server3_address_first" from="server3_address" action="start" type="before" to="server3_daemon"/>
      <rsc_order id="server3_fs_first" from="server3_fs" action="start" type="before" to="server3_daemon"/>
      <rsc_order id="server3_fs_last" from="server3_daemon" action="stop" type="before" to="server3_fs"/>
      <rsc_order id="server3_address_last" from="server3_daemon" action="stop" type="before" to="server3_address"/>
    </constraints>
  </configuration>
  <status/>
</cib>
