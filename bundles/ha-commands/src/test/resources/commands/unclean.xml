<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1"
  dc-uuid="1">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
    <resources>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="db-clone">
        <meta_attributes id="db-meta"><nvpair id="db-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="systole"
      join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="status-1-master-db" name="master-db" value="10"/>
      </instance_attributes></transient_attributes>
      <lrm id="1"><lrm_resources>
        <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
          <lrm_rsc_op id="app_last_0" operation="stop" call-id="1" rc-code="0" op-status="0" interval="0"
            last-rc-change="1795435140"/>
        </lrm_resource>
        <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
          <lrm_rsc_op id="db_last_0" operation="promote" call-id="2" rc-code="0" op-status="0" interval="0"
            last-rc-change="1795435140"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="false" crmd="offline" crm-debug-origin="systole"
      join="down" expected="member">
      <transient_attributes id="2"><instance_attributes id="status-2">
        <nvpair id="status-2-master-db" name="master-db" value="5"/>
      </instance_attributes></transient_attributes>
      <lrm id="2"><lrm_resources>
        <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
          <lrm_rsc_op id="app_last_0" operation="start" call-id="3" rc-code="0" op-status="0" interval="0"
            last-rc-change="1795435140"/>
        </lrm_resource>
        <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
          <lrm_rsc_op id="db_last_0" operation="start" call-id="4" rc-code="0" op-status="0" interval="0"
            last-rc-change="1795435140"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" crm-debug-origin="systole"
      join="member" expected="member">
      <transient_attributes id="3"><instance_attributes id="status-3">
        <nvpair id="status-3-failures" name="fail-count-app#start_0" value="INFINITY"/>
        <nvpair id="status-3-master-db" name="master-db" value="5"/>
      </instance_attributes></transient_attributes>
      <lrm id="3"><lrm_resources>
        <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
          <lrm_rsc_op id="app_last_0" operation="stop" call-id="5" rc-code="0" op-status="0" interval="0"
            last-rc-change="1795435140"/>
        </lrm_resource>
        <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
          <lrm_rsc_op id="db_last_0" operation="start" call-id="6" rc-code="0" op-status="0" interval="0"
            last-rc-change="1795435140"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
  </status>
</cib>
