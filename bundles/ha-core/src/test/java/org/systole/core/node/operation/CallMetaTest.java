package org.systole.core.node.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;
import org.systole.cib.view.Configuration;

class CallMetaTest {
    private static Map<String, String> meta(String resource) throws Xml.Malformed {
        return meta(resource, Map.of());
    }

    private static Map<String, String> meta(String resource, Map<String, String> lists) throws Xml.Malformed {
        Configuration configuration = Configuration.of(Xml.parse("cib.xml", """
                        <cib><configuration>
                          <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
                          <resources>
                            <primitive id="alone" class="ocf" provider="heartbeat" type="Dummy"/>
                            <primitive id="rich" class="ocf" provider="heartbeat" type="Dummy">
                              <meta_attributes id="r-m">
                                <nvpair id="r1" name="target-role" value="Started"/>
                                <nvpair id="r2" name="both" value="resource"/>
                                <nvpair id="r3" name="clone-max" value="2"/>
                                <nvpair id="r4" name="once" value="true"/>
                                <nvpair id="r5" name="a=b" value="c"/>
                                <nvpair id="r6" name="timeout" value="1s"/></meta_attributes>
                              <operations>
                                <op id="r-o" name="monitor" interval="10s" role="Promoted" start-delay="1m">
                                  <meta_attributes id="o-m"><nvpair id="o1" name="both" value="op"/></meta_attributes>
                                </op>
                              </operations>
                            </primitive>
                            <clone id="c">
                              <meta_attributes id="c-m"><nvpair id="c-m-n" name="notify" value="true"/></meta_attributes>
                              <group id="g"><primitive id="copy" class="ocf" provider="heartbeat" type="Dummy"/></group>
                            </clone>
                            <clone id="u">
                              <meta_attributes id="u-m">
                                <nvpair id="u-m-u" name="globally-unique" value="true"/>
                                <nvpair id="u-m-m" name="clone-max" value="4"/>
                                <nvpair id="u-m-x" name="clone-node-max" value="2"/>
                                <nvpair id="u-m-p" name="promotable" value="true"/>
                                <nvpair id="u-m-q" name="promoted-max" value="2"/></meta_attributes>
                              <primitive id="one" class="ocf" provider="heartbeat" type="Stateful"/>
                            </clone>
                          </resources>
                        </configuration></cib>
                        """));
        return CallMeta.of(
                configuration,
                new NodeId("n2"),
                new LocalOperations.Call(
                        new ResourceId(resource),
                        "monitor",
                        10_000,
                        Duration.ofSeconds(20),
                        false,
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        lists));
    }

    @Test
    void tellsOfTheOperation() throws Exception {
        assertThat(meta("alone"))
                .isEqualTo(Map.of(
                        "name",
                        "monitor",
                        "interval",
                        "10000",
                        "timeout",
                        "20000",
                        "on_node",
                        "n2",
                        "on_node_uuid",
                        "2"));
    }

    @Test
    void tellsBetweenWhichNodesItMigrates() {
        Configuration none = Configuration.of(org.systole.cib.Element.of("cib"));
        LocalOperations.Call to = migration("migrate_to");
        LocalOperations.Call from = migration("migrate_from");

        assertThat(CallMeta.of(none, new NodeId("n2"), to))
                .containsEntry("migrate_source", "n2")
                .containsEntry("migrate_target", "n3");
        assertThat(CallMeta.of(none, new NodeId("n2"), from))
                .containsEntry("migrate_source", "n3")
                .containsEntry("migrate_target", "n2");
    }

    private static LocalOperations.Call migration(String operation) {
        return new LocalOperations.Call(
                new ResourceId("vm"), operation, 0, Duration.ofSeconds(20), false, "n3", Optional.empty());
    }

    @Test
    void tellsACopyOfWhichCloneItIs() throws Exception {
        assertThat(meta("copy"))
                .containsEntry("clone", "0")
                .containsEntry("clone_max", "3")
                .containsEntry("clone_node_max", "1")
                .containsEntry("globally_unique", "false")
                .containsEntry("notify", "true")
                .containsEntry("notify_all_uname", "n1 n2 n3")
                .doesNotContainKey("promoted_max");
    }

    @Test
    void tellsACopyWithANameOfItsOwnItsNumberAndHowManyAreToBePromoted() throws Exception {
        assertThat(meta("one:3"))
                .containsEntry("clone", "3")
                .containsEntry("clone_max", "4")
                .containsEntry("clone_node_max", "2")
                .containsEntry("globally_unique", "true")
                .containsEntry("promoted_max", "2")
                .containsEntry("master_max", "2")
                .containsEntry("master_node_max", "1");
    }

    @Test
    void passesOnTheMetaAttributesOfResourceAndOperation() throws Exception {
        assertThat(meta("rich"))
                .containsEntry("role", "Promoted")
                .containsEntry("start_delay", "60000")
                .containsEntry("target_role", "Started")
                .containsEntry("both", "op");
    }

    @Test
    void metaAttributesCannotForgeTheClustersOwnVariables() throws Exception {
        assertThat(meta("rich"))
                .containsEntry("timeout", "20000")
                .containsEntry("interval", "10000")
                .doesNotContainKeys("clone_max", "once", "a=b", "id");
    }

    @Test
    void passesTheListsOfTheIntentWithRolesOnlyForAPromotableClone() throws Exception {
        Map<String, String> lists = Map.of("notify_start_uname", "n1", "notify_slave_uname", "n3");

        assertThat(meta("one:1", lists)).containsAllEntriesOf(lists);
        assertThat(meta("copy", lists))
                .containsEntry("notify_start_uname", "n1")
                .containsEntry("notify_slave_uname", "");
    }
}
