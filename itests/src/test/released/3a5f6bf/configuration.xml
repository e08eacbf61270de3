<configuration>
  <crm_config>
    <cluster_property_set id="options">
      <nvpair id="options-fencing" name="stonith-enabled" value="false"/>
      <nvpair id="options-quorum" name="no-quorum-policy" value="freeze"/>
    </cluster_property_set>
  </crm_config>
  <nodes>
    <node id="1" uname="node1">
      <instance_attributes id="nodes-1">
        <nvpair id="nodes-1-rack" name="rack" value="8"/>
      </instance_attributes>
    </node>
    <node id="io1" uname="io1" type="remote"/>
  </nodes>
  <resources>
    <group id="pair">
      <primitive id="a" class="ocf" provider="external" type="PVFS2-notify">
        <instance_attributes id="a-values">
          <nvpair id="a-title" name="title" value="Café &amp; &lt;bar&gt;"/>
          <nvpair id="a-values-password" name="password" value="lrm://"/>
        </instance_attributes>
        <operations>
          <op id="a-monitor" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="b" class="ocf" provider="external" type="PVFS2-notify">
        <instance_attributes id="b-instance_attributes">
          <nvpair id="b-instance_attributes-title" name="title" value="lrm://"/>
        </instance_attributes>
      </primitive>
    </group>
    <clone id="copies">
      <primitive id="cp" class="ocf" provider="external" type="PVFS2-notify"/>
    </clone>
    <primitive id="off" class="ocf" provider="external" type="PVFS2-notify">
      <meta_attributes id="off-meta">
        <nvpair id="off-role" name="target-role" value="Stopped"/>
      </meta_attributes>
    </primitive>
    <primitive id="plugged" class="ocf" provider="demo" type="Rollout">
      <operations>
        <op id="plugged-start" name="start" interval="0s" timeout="20s"/>
        <op id="plugged-stop" name="stop" interval="0s" timeout="20s"/>
        <op id="plugged-monitor" name="monitor" interval="10s" timeout="20s"/>
      </operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="home" rsc="pair" node="node1" score="50"/>
    <rsc_order id="pair-first" first="pair" then="copies" kind="Optional"/>
    <rsc_colocation id="together" rsc="off" with-rsc="pair" score="INFINITY"/>
    <rsc_location rsc="plugged" resource-discovery="exclusive" node="node1" score="100" id="location-plugged-node1"/>
  </constraints>
  <rsc_defaults>
    <meta_attributes id="defaults">
      <nvpair id="defaults-stickiness" name="resource-stickiness" value="10"/>
    </meta_attributes>
  </rsc_defaults>
</configuration>
