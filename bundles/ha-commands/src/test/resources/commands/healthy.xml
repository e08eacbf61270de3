<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="12" num_updates="34" admin_epoch="0" have-quorum="1" update-user="ana" update-client="cibadmin" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o1" name="stonith-enabled" value="true"/>
        <nvpair id="o2" name="no-quorum-policy" value="freeze"/>
        <nvpair id="o3" name="cluster-name" value="pvfs"/>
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
          <operations>
            <op id="server0_address_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server0_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="server0_fs_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server0_daemon" class="ocf" provider="external" type="PVFS2">
          <operations>
            <op id="server0_daemon_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
      </group>
      <group id="server1">
        <primitive id="server1_address" class="ocf" provider="heartbeat" type="IPaddr">
          <operations>
            <op id="server1_address_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server1_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="server1_fs_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server1_daemon" class="ocf" provider="external" type="PVFS2">
          <operations>
            <op id="server1_daemon_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
      </group>
      <group id="server2">
        <primitive id="server2_address" class="ocf" provider="heartbeat" type="IPaddr">
          <operations>
            <op id="server2_address_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server2_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="server2_fs_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server2_daemon" class="ocf" provider="external" type="PVFS2">
          <operations>
            <op id="server2_daemon_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
      </group>
      <group id="server3">
        <primitive id="server3_address" class="ocf" provider="heartbeat" type="IPaddr">
          <operations>
            <op id="server3_address_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server3_fs" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="server3_fs_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
        <primitive id="server3_daemon" class="ocf" provider="external" type="PVFS2">
          <operations>
            <op id="server3_daemon_mon" name="monitor" interval="20s" timeout="60s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="strip" class="stonith" type="apc">
        <instance_attributes id="strip-p">
          <nvpair id="strip-ip" name="ipaddr" value="10.0.0.9"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="home0" rsc="server0" node="node1" score="100"/>
      <rsc_location id="home1" rsc="server1" node="node2" score="100"/>
      <rsc_location id="home2" rsc="server2" node="node3" score="100"/>
      <rsc_location id="home3" rsc="server3" node="node4" score="100"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="d">
        <nvpair id="d1" name="resource-stickiness" value="200"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="server0_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_address_last_0" operation_key="server0_address_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="101" rc-code="0" op-status="0" interval="0" last-rc-change="1795000101" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server0_address_monitor_20000" operation_key="server0_address_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="201" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000201" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_fs_last_0" operation_key="server0_fs_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="102" rc-code="0" op-status="0" interval="0" last-rc-change="1795000102" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server0_fs_monitor_20000" operation_key="server0_fs_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="202" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000202" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server0_daemon_last_0" operation_key="server0_daemon_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="103" rc-code="0" op-status="0" interval="0" last-rc-change="1795000103" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server0_daemon_monitor_20000" operation_key="server0_daemon_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="203" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000203" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_address_last_0" operation_key="server1_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1795000004" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_fs_last_0" operation_key="server1_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1795000005" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server1_daemon_last_0" operation_key="server1_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1795000006" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_address_last_0" operation_key="server2_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1795000007" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_fs_last_0" operation_key="server2_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1795000008" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server2_daemon_last_0" operation_key="server2_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1795000009" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_address_last_0" operation_key="server3_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1795000010" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_fs_last_0" operation_key="server3_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1795000011" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server3_daemon_last_0" operation_key="server3_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1795000012" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node1" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1795000020" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="server0_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_address_last_0" operation_key="server0_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1795000001" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_fs_last_0" operation_key="server0_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1795000002" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server0_daemon_last_0" operation_key="server0_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1795000003" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_address_last_0" operation_key="server1_address_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="104" rc-code="0" op-status="0" interval="0" last-rc-change="1795000104" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server1_address_monitor_20000" operation_key="server1_address_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="204" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000204" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_fs_last_0" operation_key="server1_fs_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="105" rc-code="0" op-status="0" interval="0" last-rc-change="1795000105" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server1_fs_monitor_20000" operation_key="server1_fs_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="205" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000205" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server1_daemon_last_0" operation_key="server1_daemon_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="106" rc-code="0" op-status="0" interval="0" last-rc-change="1795000106" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server1_daemon_monitor_20000" operation_key="server1_daemon_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="206" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000206" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_address_last_0" operation_key="server2_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1795000007" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_fs_last_0" operation_key="server2_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1795000008" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server2_daemon_last_0" operation_key="server2_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1795000009" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_address_last_0" operation_key="server3_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1795000010" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_fs_last_0" operation_key="server3_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1795000011" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server3_daemon_last_0" operation_key="server3_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1795000012" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node2" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1795000020" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="server0_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_address_last_0" operation_key="server0_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1795000001" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_fs_last_0" operation_key="server0_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1795000002" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server0_daemon_last_0" operation_key="server0_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1795000003" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_address_last_0" operation_key="server1_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1795000004" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_fs_last_0" operation_key="server1_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1795000005" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server1_daemon_last_0" operation_key="server1_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1795000006" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_address_last_0" operation_key="server2_address_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="107" rc-code="0" op-status="0" interval="0" last-rc-change="1795000107" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server2_address_monitor_20000" operation_key="server2_address_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="207" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000207" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_fs_last_0" operation_key="server2_fs_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="108" rc-code="0" op-status="0" interval="0" last-rc-change="1795000108" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server2_fs_monitor_20000" operation_key="server2_fs_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="208" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000208" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server2_daemon_last_0" operation_key="server2_daemon_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="109" rc-code="0" op-status="0" interval="0" last-rc-change="1795000109" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server2_daemon_monitor_20000" operation_key="server2_daemon_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="209" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000209" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_address_last_0" operation_key="server3_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1795000010" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_fs_last_0" operation_key="server3_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1795000011" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server3_daemon_last_0" operation_key="server3_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1795000012" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1795000020" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="server0_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_address_last_0" operation_key="server0_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1795000001" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_fs_last_0" operation_key="server0_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1795000002" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server0_daemon_last_0" operation_key="server0_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1795000003" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_address_last_0" operation_key="server1_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1795000004" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_fs_last_0" operation_key="server1_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1795000005" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server1_daemon_last_0" operation_key="server1_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1795000006" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_address_last_0" operation_key="server2_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1795000007" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_fs_last_0" operation_key="server2_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1795000008" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server2_daemon_last_0" operation_key="server2_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1795000009" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_address_last_0" operation_key="server3_address_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="110" rc-code="0" op-status="0" interval="0" last-rc-change="1795000110" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server3_address_monitor_20000" operation_key="server3_address_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="210" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000210" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_fs_last_0" operation_key="server3_fs_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="111" rc-code="0" op-status="0" interval="0" last-rc-change="1795000111" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server3_fs_monitor_20000" operation_key="server3_fs_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="211" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000211" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server3_daemon_last_0" operation_key="server3_daemon_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="112" rc-code="0" op-status="0" interval="0" last-rc-change="1795000112" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="server3_daemon_monitor_20000" operation_key="server3_daemon_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="212" rc-code="0" op-status="0" interval="20000" last-rc-change="1795000212" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node4" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1795000020" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="5" uname="node5" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="5">
        <lrm_resources>
          <lrm_resource id="server0_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_address_last_0" operation_key="server0_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1795000001" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server0_fs_last_0" operation_key="server0_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1795000002" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server0_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server0_daemon_last_0" operation_key="server0_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1795000003" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_address_last_0" operation_key="server1_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1795000004" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server1_fs_last_0" operation_key="server1_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1795000005" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server1_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server1_daemon_last_0" operation_key="server1_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1795000006" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_address_last_0" operation_key="server2_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1795000007" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server2_fs_last_0" operation_key="server2_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1795000008" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server2_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server2_daemon_last_0" operation_key="server2_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1795000009" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_address" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_address_last_0" operation_key="server3_address_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1795000010" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="server3_fs_last_0" operation_key="server3_fs_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1795000011" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="server3_daemon" type="PVFS2" class="ocf" provider="external">
            <lrm_rsc_op id="server3_daemon_last_0" operation_key="server3_daemon_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node5" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1795000012" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node5" call-id="90" rc-code="0" op-status="0" interval="0" last-rc-change="1795000090" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
