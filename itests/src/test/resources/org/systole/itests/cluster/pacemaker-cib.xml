<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.0" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="action" name="stonith-action" value="off"/>
        <nvpair id="election" name="dc-deadtime" value="3s"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="power" class="stonith" type="fence_dummy">
        <instance_attributes id="power-parameters">
          <nvpair id="power-file" name="status_file" value="/var/tmp/power"/>
          <nvpair id="power-hosts" name="pcmk_host_list" value="@NODES@"/>
        </instance_attributes>
      </primitive>
      <group id="web">
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-parameters">
            <nvpair id="address-ip" name="ip" value="@ADDRESS@"/>
          </instance_attributes>
          <operations><op id="address-monitor" name="monitor" interval="10s" timeout="60s"/></operations>
        </primitive>
        <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="disk-parameters">
            <nvpair id="disk-device" name="device" value="/dev/disk/by-label/label0"/>
            <nvpair id="disk-directory" name="directory" value="/var/www"/>
            <nvpair id="disk-type" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations><op id="disk-monitor" name="monitor" interval="10s" timeout="60s"/></operations>
        </primitive>
        <primitive id="server" class="ocf" provider="heartbeat" type="nginx">
          <operations><op id="server-monitor" name="monitor" interval="3s" timeout="60s"/></operations>
        </primitive>
      </group>
      <clone id="db-clone">
        <meta_attributes id="db-meta"><nvpair id="db-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-promoted" name="monitor" interval="10s" timeout="60s" role="Promoted"/>
            <op id="db-unpromoted" name="monitor" interval="11s" timeout="60s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints><rsc_location id="home" rsc="web" node="@HOME@" score="INFINITY"/></constraints>
  </configuration>
  <status/>
</cib>
