<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="10" num_updates="1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <clone id="disks">
        <primitive id="disk" class="ocf" provider="pacemaker" type="Stateful"/>
        <meta_attributes id="disks-meta">
          <nvpair id="disks-promotable" name="promotable" value="true"/>
          <nvpair id="disks-role" name="target-role" value="Unpromoted"/>
        </meta_attributes>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="disk" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_start_0" operation="start" transition-key="1:1:0:aaaaaaaa-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:aaaaaaaa-0000-0000-0000-000000000000" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="1" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="disk" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_start_0" operation="start" transition-key="1:1:0:aaaaaaaa-0000-0000-0000-000000000000" transition-magic="0:0;1:1:0:aaaaaaaa-0000-0000-0000-000000000000" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1700000000" exec-time="1" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
