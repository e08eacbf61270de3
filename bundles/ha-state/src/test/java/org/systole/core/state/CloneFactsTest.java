package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.view.resource.CloneSet;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.state.codec.CibRendering;
import org.systole.policy.state.ClusterReports;

/** The state machine and the status must read a clone as the scheduler does. */
class CloneFactsTest {
    private static final ResourceId WEB = new ResourceId("web");

    private static ClusterState state(int level, String agentClass, String meta, String defaults) throws Xml.Malformed {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><resources><clone id='c'>" + set("m", meta)
                        + "<primitive id='web' class='" + agentClass + "' type='Y'/></clone></resources><rsc_defaults>"
                        + set("d", defaults)
                        + "</rsc_defaults></configuration></cib>");
        NodeId node = new NodeId("node1");
        ClusterState seeded = Replay.apply(
                        ClusterState.empty(), new Position(1, 1), new Entry.Seed("id", cib, List.of(node), 1))
                .state();
        return seeded.withNode(seeded.node(node).withLevel(level));
    }

    private static String set(String id, String pairs) {
        return "<meta_attributes id='" + id + "'>"
                + pairs.replaceAll("([a-z-]+)=(\\S+)", "<nvpair id='" + id + "$1' name='$1' value='$2'/>")
                + "</meta_attributes>";
    }

    @Test
    void allReadersAgreeOnEveryCombination() throws Xml.Malformed {
        List<String> settings = List.of(
                "",
                "clone-node-max=2",
                "globally-unique=true",
                "globally-unique=false",
                "clone-node-max=2 globally-unique=false",
                "clone-node-max=INFINITY globally-unique=#default",
                "promoted-max=INFINITY");
        for (String agentClass : List.of("ocf", "systemd")) {
            for (String meta : settings) {
                for (String defaults : settings) {
                    ClusterState state = state(LogLevel.NEWEST, agentClass, meta, defaults);
                    CloneSet clone = (CloneSet) state.view().resources().get(0);
                    ClusterReport.Clone shown = (ClusterReport.Clone)
                            ClusterReports.of(CibRendering.cib(state, true), ClusterReport.Surroundings.NONE)
                                    .resources()
                                    .get(0);

                    assertThat(List.of(
                                    state.facts().exclusive(WEB),
                                    shown.unique(),
                                    state.facts().promotedMax(WEB)))
                            .as("%s, %s, defaults %s", agentClass, meta, defaults)
                            .isEqualTo(List.of(clone.unique(), clone.unique(), clone.promotedMax()));
                }
            }
        }
    }

    @Test
    void entriesAreAppliedAsBeforeBesideAnEarlierVersion() throws Xml.Malformed {
        ClusterState upgraded = state(LogLevel.NEWEST, "ocf", "clone-node-max=2", "");

        assertThat(upgraded.facts().exclusive(WEB)).isTrue();
        ClusterState earlier = upgraded.mapNodes(node -> node.withLevel(4));
        Entry barrier = new Entry.Barrier(1, new NodeId("node1"), 1);
        assertThat(Replay.apply(earlier, new Position(1, 2), barrier)
                        .state()
                        .facts()
                        .exclusive(WEB))
                .isFalse();
    }
}
