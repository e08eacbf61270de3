package org.systole.core.node.plugin.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.console.PluginView;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginFile;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.report.AllowedNodes;

/** Also covers {@link VersionDifferences}, {@link ServiceUsers} and {@link AllowedNodes}. */
class PluginViewsTest {
    private static final List<NodeId> NODES =
            Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);
    private static final String WEB = "<primitive id='web' class='ocf' provider='x' type='Y'/>";
    private static final String OTHER = "<primitive id='ip' class='ocf' provider='x' type='Z'/>";

    private final PluginViews views = new PluginViews();
    private final Set<NodeId> present = new TreeSet<>(NODES);
    private ClusterState state;
    private long index;

    private void apply(Entry entry) {
        Applier.Applied applied = Applier.apply(state, new Position(1, ++index), entry);
        assertThat(applied.verdict().accepted()).as(applied.verdict().text()).isTrue();
        state = applied.state();
    }

    private void cluster(String configuration) throws Xml.Malformed {
        state = ClusterState.empty();
        apply(new Entry.Barrier(1, NODES.get(0), 100));
        Element cib = Xml.parse("test", "<cib><configuration>" + configuration + "</configuration></cib>");
        apply(new Entry.Seed("id", cib, NODES, 100));
        for (NodeId node : NODES) {
            apply(new Entry.Joined(1, node, INCARNATION, 100));
            offer(node.value(), "ocf:x:Y", "ocf:x:Z", "stonith:pdu");
        }
    }

    private void offer(String node, String... words) {
        SortedSet<String> all = new TreeSet<>(List.of(words));
        all.add(LogLevel.WORD + LogLevel.NEWEST);
        apply(new Entry.Agents(new NodeId(node), INCARNATION, all, 100));
    }

    private void publish(String node, PluginFile... files) {
        ClusterPlugins.Inventory inventory = new ClusterPlugins.Inventory(INCARNATION, List.of(files));
        apply(new Entry.Plugins(new PluginChange.Publish(new NodeId(node), inventory), 100));
    }

    private static PluginFile file(String version, String digit, String origin) {
        return new PluginFile(
                "demo",
                version,
                digit.repeat(64),
                origin,
                "active",
                "/demo.jar",
                List.of("agent ocf:x:Y", "fencing pdu", "notifier pager"),
                List.of("addon"),
                "");
    }

    private List<String> problems() {
        return views.of(state, present).problems();
    }

    @Test
    void differentBuildsAreAProblemUntilTheOddNodeIsOffline() throws Exception {
        cluster("");
        publish("n1", file("1", "a", "local"));
        publish("n2", file("1", "a", "local"));
        publish("n3");
        assertThat(problems()).isEmpty();

        publish("n3", file("1", "b", "local"));
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("plug-in demo differs between nodes: 1 (aaaaaaaaaaaa) on n1, n2; 1 (bbbbbbbbbbbb) on n3");

        present.remove(NODES.get(2));
        assertThat(problems()).isEmpty();
        assertThat(views.of(state, present).plugins().get(0).copies())
                .extracting(PluginView.Copy::state)
                .containsExactly("active", "active", "offline");
    }

    @Test
    void theViewIsReusedAfterAFailureButNotAfterAnAgentIsRemoved() throws Exception {
        cluster("<resources>" + WEB + "</resources>");
        PluginView before = views.of(state, present);

        apply(new Entry.SetAttribute(NODES.get(0), "fail-count-web#monitor_1000", Optional.of("1"), 100));
        assertThat(views.of(state, present)).isSameAs(before);

        offer("n2", "ocf:x:Z");
        assertThat(problems()).hasSize(1);
    }

    @Test
    void shippedPlugInsAreComparedByVersionOnly() throws Exception {
        cluster("");
        publish("n1", file("1", "a", "shipped"));
        publish("n2", file("1", "b", "shipped"));
        assertThat(problems()).isEmpty();
        assertThat(views.of(state, present).notes()).isEmpty();

        publish("n2", file("2", "b", "shipped"));
        assertThat(problems()).isEmpty();
        assertThat(views.of(state, present).notes()).singleElement().asString().contains("1 shipped plug-in differs");

        publish("n2", file("2", "b", "local"));
        assertThat(problems()).hasSize(1);
        assertThat(views.of(state, present).notes()).isEmpty();
    }

    @Test
    void aClusterWidePlugInMustBeActiveEverywhereOnceItsRolloutHasEnded() throws Exception {
        cluster("");
        apply(new Entry.Plugins(
                new PluginChange.Start("id", PluginSet.of("demo", Optional.of(new PluginJar("2", "a".repeat(64))))),
                100));
        publish("n1", file("2", "a", "cluster"));
        publish("n2", file("1", "b", "local"));
        publish("n3", new PluginFile("demo", "2", "", "cluster", "failed", "", List.of(), List.of(), "disk full"));
        assertThat(problems()).isEmpty();

        for (int turn = 1; turn <= 3; turn++) {
            apply(new Entry.Plugins(new PluginChange.Progress("id", turn, PluginChange.Step.SUCCEEDED, ""), 100));
        }

        assertThat(problems()).hasSize(2);
        assertThat(problems().get(0)).contains("not active on n2: the local version 1 (bbbbbbbbbbbb) overrides it");
        assertThat(problems().get(1)).endsWith("not active on n3: disk full");
    }

    @Test
    void namesWhatUsesAPlugInAndWhatANodeLacksUnlessItIsAWitness() throws Exception {
        cluster("<resources>" + WEB + OTHER + "<primitive id='power' class='stonith' type='pdu'/></resources>"
                + "<alerts><alert id='night' path='pager'/><alert id='day' path='email'/></alerts>");
        publish("n1", file("1", "a", "local"));
        offer("n2", "ocf:x:Z", "systole:alert:no_notifier:night");
        offer("n3", Capabilities.WITNESS);

        assertThat(views.of(state, present).plugins().get(0).dependents().all())
                .containsExactly("resource power", "resource web", "alert night", "plug-in addon");
        assertThat(problems())
                .map(problem -> problem.replaceFirst(";.*", ""))
                .containsExactly(
                        "the agent ocf:x:Y of web is missing on n2",
                        "the fencing driver pdu of power is missing on n2",
                        "the notifier pager of alert night is missing on n2");
    }

    private boolean isMissed(String options, String resources, String constraints) throws Xml.Malformed {
        cluster("<crm_config>" + options + "</crm_config><resources>" + resources + "</resources><constraints>"
                + constraints + "</constraints>");
        offer("n2", "ocf:x:Z");
        return !problems().isEmpty();
    }

    private static String location(String resource, String node, String score) {
        return "<rsc_location id='l' rsc='" + resource + "' node='" + node + "' score='" + score + "'/>";
    }

    @Test
    void anAgentIsNotMissedWhereItsResourceMayNotRun() throws Exception {
        String optIn = "<cluster_property_set id='o'><nvpair id='s' name='symmetric-cluster' value='false'/>"
                + "</cluster_property_set>";
        String rule = "<rsc_location id='l' rsc='web'><rule id='r' score='-INFINITY'>"
                + "<expression id='e' attribute='#uname' operation='ne' value='%s'/></rule></rsc_location>";
        String banIp = location("ip", "n2", "-INFINITY");
        String stopped = "><meta_attributes id='m'><nvpair id='t' name='target-role' value='Stopped'/>"
                + "</meta_attributes></primitive>";

        assertThat(isMissed("", WEB, location("web", "n2", "-100"))).isTrue();
        assertThat(isMissed("", WEB, location("web", "n2", "-INFINITY"))).isFalse();
        assertThat(isMissed("", WEB, rule.formatted("n1"))).isFalse();
        assertThat(isMissed("", WEB, rule.formatted("n2"))).isTrue();
        assertThat(isMissed(optIn, WEB, location("web", "n1", "0"))).isFalse();
        assertThat(isMissed(optIn, WEB, location("web", "n2", "0"))).isTrue();
        assertThat(isMissed("", WEB + OTHER, banIp)).isTrue();
        assertThat(isMissed("", "<group id='g'>" + OTHER + WEB + "</group>", banIp))
                .isFalse();
        assertThat(isMissed(
                        "", WEB + OTHER, banIp + "<rsc_colocation id='c' rsc='web' with-rsc='ip' score='INFINITY'/>"))
                .isFalse();
        assertThat(isMissed("", WEB.replace("/>", stopped), "")).isFalse();
    }
}
