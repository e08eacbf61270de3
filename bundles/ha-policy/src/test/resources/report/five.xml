<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="12" num_updates="34" admin_epoch="0" have-quorum="1" update-user="ana" update-client="crm_resource" update-origin="node1" cib-last-written="Thu Oct  9 08:53:20 2025" dc-uuid="1">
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
      <node id="3" uname="node3">
        <instance_attributes id="nodes-3">
          <nvpair id="nodes-3-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="4" uname="node4"/>
      <node id="5" uname="node5"/>
    </nodes>
    <resources>
      <group id="server0">
        <primitive id="ip0" class="ocf" provider="heartbeat" type="IPaddr">
          <operations>
            <op id="ip0-monitor" name="monitor" interval="20s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="fs0" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="fs0-monitor" name="monitor" interval="20s" timeout="10s"/>
          </operations>
        </primitive>
      </group>
      <group id="server1">
        <primitive id="ip1" class="ocf" provider="heartbeat" type="IPaddr">
          <operations>
            <op id="ip1-monitor" name="monitor" interval="20s" timeout="10s"/>
          </operations>
        </primitive>
        <primitive id="fs1" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="fs1-monitor" name="monitor" interval="20s" timeout="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="mail" class="ocf" provider="heartbeat" type="MailTo">
        <operations>
          <op id="mail-monitor" name="monitor" interval="20s" timeout="10s"/>
        </operations>
      </primitive>
      <clone id="fencing">
        <primitive id="strip" class="stonith" type="apc">
          <operations>
            <op id="strip-monitor" name="monitor" interval="20s" timeout="10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="p0" rsc="server0" node="node1" score="100"/>
      <rsc_location id="cli-ban-mail-on-node4" rsc="mail" node="node4" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-fs0.monitor_20000" name="fail-count-fs0#monitor_20000" value="1"/>
          <nvpair id="status-1-last-failure-fs0.monitor_20000" name="last-failure-fs0#monitor_20000" value="1760000000"/>
          <nvpair id="status-1-pingd" name="pingd" value="100"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="ip0" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="ip0_last_0" operation_key="ip0_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="ip0_monitor_20000" operation_key="ip0_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="20000" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="fs0" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="fs0_last_0" operation_key="fs0_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="fs0_monitor_20000" operation_key="fs0_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="13" rc-code="0" op-status="0" interval="20000" last-rc-change="1760000005" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="fs0_last_failure_0" operation_key="fs0_monitor_20000" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:7;1:5:0:0a0a-0b" exit-reason="not mounted" on_node="node1" call-id="13" rc-code="7" op-status="0" interval="20000" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="false" crmd="offline" crm-debug-origin="systole" join="down" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="ip1" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="ip1_last_0" operation_key="ip1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="ip0" type="IPaddr" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="ip0_last_0" operation_key="ip0_monitor_0" operation="monitor" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:7:0a0a-0b" transition-magic="0:7;1:5:7:0a0a-0b" exit-reason="" on_node="node3" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_stop_0" operation="stop" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node3" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="4" uname="node4" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <transient_attributes id="4">
        <instance_attributes id="status-4">
          <nvpair id="status-4-fail-count-fs1.start_0" name="fail-count-fs1#start_0" value="INFINITY"/>
          <nvpair id="status-4-last-failure-fs1.start_0" name="last-failure-fs1#start_0" value="1760000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node4" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="fs1" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="fs1_last_0" operation_key="fs1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:1;1:5:0:0a0a-0b" exit-reason="no such device /dev/x" on_node="node4" call-id="21" rc-code="1" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
            <lrm_rsc_op id="fs1_last_failure_0" operation_key="fs1_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:1;1:5:0:0a0a-0b" exit-reason="no such device /dev/x" on_node="node4" call-id="21" rc-code="1" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="5" uname="node5" in_ccm="true" crmd="online" crm-debug-origin="systole" join="member" expected="member">
      <lrm id="5">
        <lrm_resources>
          <lrm_resource id="strip" type="apc" class="stonith">
            <lrm_rsc_op id="strip_last_0" operation_key="strip_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="0:0;1:5:0:0a0a-0b" exit-reason="" on_node="node5" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="mail" type="MailTo" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" crm-debug-origin="systole" crm_feature_set="3.16.2" transition-key="1:5:0:0a0a-0b" transition-magic="-1:193;1:5:0:0a0a-0b" exit-reason="" on_node="node5" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1760000000" exec-time="20" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
