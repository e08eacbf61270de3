<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="delay" name="priority-fencing-delay" value="25s"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>
      <primitive id="sbd" class="stonith" type="fence_sbd">
        <instance_attributes id="sbd-p">
          <nvpair id="sbd-devices" name="devices" value="/dev/vdc"/>
          <!-- The tests cut the link of the active node2, which keeps its carrier. -->
          <nvpair id="sbd-delay" name="pcmk_delay_base" value="node1:10s"/>
        </instance_attributes>
      </primitive>
      <group id="service">
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-p">
            <nvpair id="address-ip" name="ip" value="10.0.5.101"/>
            <nvpair id="address-mask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations><op id="address-m" name="monitor" interval="20s"/></operations>
        </primitive>
        <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="disk-p">
            <nvpair id="disk-device" name="device" value="/dev/vdb"/>
            <nvpair id="disk-directory" name="directory" value="/srv/data"/>
            <nvpair id="disk-type" name="fstype" value="ext4"/>
          </instance_attributes>
          <operations><op id="disk-m" name="monitor" interval="20s"/></operations>
        </primitive>
        <primitive id="ledger" class="systemd" type="ledger">
          <operations><op id="ledger-m" name="monitor" interval="20s"/></operations>
        </primitive>
      </group>
    </resources>
    <constraints><rsc_location id="home" rsc="service" node="node2" score="100"/></constraints>
    <op_defaults>
      <meta_attributes id="op-defaults"><nvpair id="op-timeout" name="timeout" value="120s"/></meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
