<?xml version="1.0"?>
<!--
  Four PVFS2 servers on five nodes, one of them spare. Each server is a group: its address, its file system, its daemon.
  Replace the addresses (192.168.77.x for clients, 192.168.78.100 for the power strip), the labels and the outlets.
  /etc/systole/apc.community must contain the strip's SNMP write community, with mode 0600, on every node.
  Create the storage spaces before the first start, as the PVFS2 tutorial shows. The agent makes their writes synchronous.
-->
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-symmetric-cluster" name="symmetric-cluster" value="true"/>
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-stonith-action" name="stonith-action" value="reboot"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
      <node id="4" uname="node4"/>
      <node id="5" uname="node5"/>
    </nodes>
    <resources>
      <group id="server0">
        <primitive id="server0_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server0_address-parameters">
            <nvpair id="server0_address-ip" name="ip" value="192.168.77.101"/>
            <nvpair id="server0_address-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="server0_address-nic" name="nic" value="eth0"/>
          </instance_attributes>
          <operations>
            <op id="server0_address-monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server0_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="server0_fs-parameters">
            <nvpair id="server0_fs-device" name="device" value="/dev/disk/by-label/label0"/>
            <nvpair id="server0_fs-directory" name="directory" value="/san/0"/>
            <nvpair id="server0_fs-fstype" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations>
            <op id="server0_fs-monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server0_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server0_daemon-parameters">
            <nvpair id="server0_daemon-fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
            <nvpair id="server0_daemon-alias" name="alias" value="virtual1"/>
            <nvpair id="server0_daemon-ip" name="ip" value="192.168.77.101"/>
            <nvpair id="server0_daemon-port" name="port" value="3334"/>
            <nvpair id="server0_daemon-pidfile" name="pidfile" value="/run/virtual1.pvfs2.pid"/>
          </instance_attributes>
          <operations>
            <op id="server0_daemon-monitor" name="monitor" interval="10s" timeout="30s"/>
            <op id="server0_daemon-start" name="start" interval="0s" timeout="90s"/>
            <op id="server0_daemon-stop" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
      <group id="server1">
        <primitive id="server1_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server1_address-parameters">
            <nvpair id="server1_address-ip" name="ip" value="192.168.77.102"/>
            <nvpair id="server1_address-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="server1_address-nic" name="nic" value="eth0"/>
          </instance_attributes>
          <operations>
            <op id="server1_address-monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server1_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="server1_fs-parameters">
            <nvpair id="server1_fs-device" name="device" value="/dev/disk/by-label/label1"/>
            <nvpair id="server1_fs-directory" name="directory" value="/san/1"/>
            <nvpair id="server1_fs-fstype" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations>
            <op id="server1_fs-monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server1_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server1_daemon-parameters">
            <nvpair id="server1_daemon-fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
            <nvpair id="server1_daemon-alias" name="alias" value="virtual2"/>
            <nvpair id="server1_daemon-ip" name="ip" value="192.168.77.102"/>
            <nvpair id="server1_daemon-port" name="port" value="3334"/>
            <nvpair id="server1_daemon-pidfile" name="pidfile" value="/run/virtual2.pvfs2.pid"/>
          </instance_attributes>
          <operations>
            <op id="server1_daemon-monitor" name="monitor" interval="10s" timeout="30s"/>
            <op id="server1_daemon-start" name="start" interval="0s" timeout="90s"/>
            <op id="server1_daemon-stop" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
      <group id="server2">
        <primitive id="server2_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server2_address-parameters">
            <nvpair id="server2_address-ip" name="ip" value="192.168.77.103"/>
            <nvpair id="server2_address-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="server2_address-nic" name="nic" value="eth0"/>
          </instance_attributes>
          <operations>
            <op id="server2_address-monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server2_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="server2_fs-parameters">
            <nvpair id="server2_fs-device" name="device" value="/dev/disk/by-label/label2"/>
            <nvpair id="server2_fs-directory" name="directory" value="/san/2"/>
            <nvpair id="server2_fs-fstype" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations>
            <op id="server2_fs-monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server2_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server2_daemon-parameters">
            <nvpair id="server2_daemon-fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
            <nvpair id="server2_daemon-alias" name="alias" value="virtual3"/>
            <nvpair id="server2_daemon-ip" name="ip" value="192.168.77.103"/>
            <nvpair id="server2_daemon-port" name="port" value="3334"/>
            <nvpair id="server2_daemon-pidfile" name="pidfile" value="/run/virtual3.pvfs2.pid"/>
          </instance_attributes>
          <operations>
            <op id="server2_daemon-monitor" name="monitor" interval="10s" timeout="30s"/>
            <op id="server2_daemon-start" name="start" interval="0s" timeout="90s"/>
            <op id="server2_daemon-stop" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
      <group id="server3">
        <primitive id="server3_address" class="ocf" provider="heartbeat" type="IPaddr">
          <instance_attributes id="server3_address-parameters">
            <nvpair id="server3_address-ip" name="ip" value="192.168.77.104"/>
            <nvpair id="server3_address-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="server3_address-nic" name="nic" value="eth0"/>
          </instance_attributes>
          <operations>
            <op id="server3_address-monitor" name="monitor" interval="5s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="server3_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="server3_fs-parameters">
            <nvpair id="server3_fs-device" name="device" value="/dev/disk/by-label/label3"/>
            <nvpair id="server3_fs-directory" name="directory" value="/san/3"/>
            <nvpair id="server3_fs-fstype" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations>
            <op id="server3_fs-monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="server3_daemon" class="ocf" provider="external" type="PVFS2">
          <instance_attributes id="server3_daemon-parameters">
            <nvpair id="server3_daemon-fsconfig" name="fsconfig" value="/etc/pvfs2/pvfs2-fs.conf"/>
            <nvpair id="server3_daemon-alias" name="alias" value="virtual4"/>
            <nvpair id="server3_daemon-ip" name="ip" value="192.168.77.104"/>
            <nvpair id="server3_daemon-port" name="port" value="3334"/>
            <nvpair id="server3_daemon-pidfile" name="pidfile" value="/run/virtual4.pvfs2.pid"/>
          </instance_attributes>
          <operations>
            <op id="server3_daemon-monitor" name="monitor" interval="10s" timeout="30s"/>
            <op id="server3_daemon-start" name="start" interval="0s" timeout="90s"/>
            <op id="server3_daemon-stop" name="stop" interval="0s" timeout="100s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="power_strip" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power_strip-parameters">
          <nvpair id="power_strip-ip" name="ip" value="192.168.78.100"/>
          <nvpair id="power_strip-community_file" name="community_file" value="/etc/systole/apc.community"/>
          <nvpair id="power_strip-pcmk_host_map" name="pcmk_host_map" value="node1:1;node2:2;node3:3;node4:4;node5:5"/>
        </instance_attributes>
        <operations>
          <op id="power_strip-monitor" name="monitor" interval="60s" timeout="20s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="run_server0" rsc="server0">
        <rule id="run_server0-prefers" score="100">
          <expression id="run_server0-node" attribute="#uname" operation="eq" value="node1"/>
        </rule>
      </rsc_location>
      <rsc_location id="run_server1" rsc="server1">
        <rule id="run_server1-prefers" score="100">
          <expression id="run_server1-node" attribute="#uname" operation="eq" value="node2"/>
        </rule>
      </rsc_location>
      <rsc_location id="run_server2" rsc="server2">
        <rule id="run_server2-prefers" score="100">
          <expression id="run_server2-node" attribute="#uname" operation="eq" value="node3"/>
        </rule>
      </rsc_location>
      <rsc_location id="run_server3" rsc="server3">
        <rule id="run_server3-prefers" score="100">
          <expression id="run_server3-node" attribute="#uname" operation="eq" value="node4"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults">
        <nvpair id="rsc-defaults-resource-stickiness" name="resource-stickiness" value="200"/>
        <nvpair id="rsc-defaults-failure-timeout" name="failure-timeout" value="120s"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults">
        <nvpair id="op-defaults-timeout" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
