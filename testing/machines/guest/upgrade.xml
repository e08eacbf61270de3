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
    </resources>
    <constraints/>
    <op_defaults>
      <meta_attributes id="op-defaults"><nvpair id="op-timeout" name="timeout" value="120s"/></meta_attributes>
    </op_defaults>
  </configuration>
  <status/>
</cib>
