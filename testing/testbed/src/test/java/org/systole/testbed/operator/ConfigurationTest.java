package org.systole.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConfigurationTest {
    static final Supplies SUPPLIES = new Supplies("10.77.0.", "10.77.1.100");

    /** What the operator begins with, seen from a cluster in which all nodes are up. */
    static Configuration first() {
        String nodes = "node1 node2 node3 node4 node5";
        StringBuilder states = new StringBuilder("<status>");
        for (String node : nodes.split(" ")) {
            states.append("<node_state uname=\"" + node + "\" crmd=\"online\" join=\"member\"/>");
        }
        return Configuration.of(new Elements(SUPPLIES)
                .firstCib(java.util.List.of(nodes.split(" ")))
                .replace("<status/>", states + "</status>"));
    }

    @Test
    void readsResourcesInTheirOrderWithoutFenceDevices() {
        assertThat(first().resources().stream().map(Resource::id))
                .containsExactly(
                        "server0_address",
                        "server0_fs",
                        "server0_daemon",
                        "server1_address",
                        "server1_fs",
                        "server1_daemon",
                        "disk0",
                        "address0");
        assertThat(first().groups()).containsExactly("server0", "server1");
        assertThat(first().units().keySet()).containsExactly("server0", "server1", "disk0", "address0");
        assertThat(first().online()).hasSize(5);
    }

    @Test
    void readsWhatKeepsThingsFromRunning() {
        Configuration read = Configuration.of("""
                <cib><configuration><crm_config><cluster_property_set id='o'>
                <nvpair id='m' name='maintenance-mode' value='true'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='a'><instance_attributes id='s'><nvpair id='t' name='standby' value='on'/>
                </instance_attributes></node><node id='2' uname='b'/></nodes>
                <resources><group id='g'><meta_attributes id='gm'><nvpair id='gr' name='target-role' value='Stopped'/>
                </meta_attributes><primitive id='x' type='IPaddr'/><primitive id='y' type='IPaddr'>
                <meta_attributes id='ym'><nvpair id='yr' name='target-role' value='Started'/></meta_attributes>
                </primitive></group></resources><constraints>
                <rsc_location id='l' rsc='g' node='b' score='-INFINITY'/><rsc_location id='k' rsc='y' node='a' score='5'/>
                </constraints></configuration><status><node_state uname='a' crmd='online' join='member'/>
                <node_state uname='b' crmd='offline' join='down'/></status></cib>""");

        assertThat(read.isMaintained()).isTrue();
        assertThat(read.standby()).containsExactly("a");
        assertThat(read.online()).containsExactly("a");
        assertThat(read.resources().get(0).isDisabled()).isTrue();
        assertThat(read.resources().get(1).isDisabled()).isFalse();
        assertThat(read.resources().get(1).banned()).containsExactly("b");
    }

    @Test
    void namesWhatIsNoCib() {
        assertThatThrownBy(() -> Configuration.of("nobody leads"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("nobody leads");
    }
}
