<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="daemon" class="ocf" provider="test" type="Daemon">
        <operations><op id="daemon-m" name="monitor" interval="5s"/></operations>
      </primitive>
      <group id="nfs">
        <primitive id="server" class="systemd" type="nfs-server"/>
        <primitive id="import" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="import-p">
            <nvpair id="import-device" name="device" value="127.0.0.1:/"/>
            <nvpair id="import-directory" name="directory" value="/mnt"/>
            <nvpair id="import-type" name="fstype" value="nfs4"/>
          </instance_attributes>
        </primitive>
      </group>
    </resources>
    <constraints><rsc_order id="order" first="nfs" then="daemon"/></constraints>
    <op_defaults>
      <meta_attributes id="op-defaults"><nvpair id="op-timeout" name="timeout" value="120s"/></meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
