<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <group id="web">
        <primitive id="daemon" class="ocf" provider="demo" type="Daemon">
          <instance_attributes id="daemon-parameters">
            <nvpair id="daemon-port" name="port" value="@SERVICE_PORT@"/>
          </instance_attributes>
          <operations>
            <op id="daemon-start" name="start" interval="0" timeout="60s"/>
            <op id="daemon-monitor" name="monitor" interval="5s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="power_strip" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power_strip-parameters">
          <nvpair id="power_strip-ip" name="ip" value="127.0.0.1"/>
          <nvpair id="power_strip-ipport" name="ipport" value="@STRIP_PORT@"/>
          <nvpair id="power_strip-community_file" name="community_file" value="@DIRECTORY@/community"/>
          <nvpair id="power_strip-pcmk_host_map" name="pcmk_host_map" value="@OUTLETS@"/>
        </instance_attributes>
        <operations>
          <op id="power_strip-monitor" name="monitor" interval="60s" timeout="20s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
