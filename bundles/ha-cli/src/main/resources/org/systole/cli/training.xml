<!-- The sample of ArchiveTraining. It uses common features, and only agents and drivers that are written in Java. -->
<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="strategy" name="placement-strategy" value="balanced"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="one">
        <utilization id="capacity"><nvpair id="capacity-cpu" name="cpu" value="4"/></utilization>
      </node>
      <node id="2" uname="two">
        <instance_attributes id="site"><nvpair id="site-name" name="site" value="east"/></instance_attributes>
      </node>
      <node id="3" uname="three"/>
    </nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_apc_snmp">
        <instance_attributes id="power-parameters">
          <nvpair id="power-ip" name="ip" value="127.0.0.1"/>
          <nvpair id="power-map" name="pcmk_host_map" value="one:1;two:2;three:3"/>
        </instance_attributes>
      </primitive>
      <group id="service">
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-parameters">
            <nvpair id="address-ip" name="ip" value="192.0.2.1"/>
          </instance_attributes>
          <operations><op id="address-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
        </primitive>
        <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="disk-parameters">
            <nvpair id="disk-device" name="device" value="/dev/sample/data"/>
            <nvpair id="disk-directory" name="directory" value="/srv/sample"/>
            <nvpair id="disk-fstype" name="fstype" value="xfs"/>
          </instance_attributes>
          <operations><op id="disk-monitor" name="monitor" interval="20s" timeout="40s"/></operations>
        </primitive>
      </group>
      <primitive id="web" class="ocf" provider="sample" type="Web">
        <utilization id="web-needs"><nvpair id="web-cpu" name="cpu" value="1"/></utilization>
        <operations><op id="web-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
      </primitive>
      <clone id="caches">
        <primitive id="cache" class="ocf" provider="sample" type="Cache">
          <operations><op id="cache-monitor" name="monitor" interval="10s"/></operations>
        </primitive>
      </clone>
      <clone id="databases">
        <meta_attributes id="databases-options">
          <nvpair id="databases-promotable" name="promotable" value="true"/>
          <nvpair id="databases-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="database" class="ocf" provider="sample" type="Database">
          <operations>
            <op id="database-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="database-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="service-east" rsc="service">
        <rule id="east" score="100"><expression id="is-east" attribute="site" operation="eq" value="east"/></rule>
      </rsc_location>
      <rsc_location id="web-one" rsc="web" node="one" score="100"/>
      <rsc_colocation id="service-with-cache" rsc="service" with-rsc="caches" score="INFINITY"/>
      <rsc_order id="service-then-web" first="service" then="web"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"><nvpair id="stickiness" name="resource-stickiness" value="1"/></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
