package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.console.PluginView;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.SharedFileReport;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.report.SharedFileProblems;
import org.systole.core.status.StatusModel;

/** During a rolling upgrade the cluster stores no file. Both resources run on node1, and web prefers node2. */
class SharedFileMoveTest {
    private static final NodeId SOURCE = new NodeId("node1");
    private static final NodeId TARGET = new NodeId("node2");
    private static final List<NodeId> NODES = List.of(SOURCE, TARGET, new NodeId("node3"));
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    private final FakeTerminal terminal = new FakeTerminal();
    private final TreeMap<NodeId, Incarnation> members = new TreeMap<>();
    private Element cib;
    private ClusterState state = ClusterState.empty();

    private final ClusterAccess cluster = new ClusterAccess() {
        @Override
        public Snapshot snapshot() {
            StatusModel.Input input = new StatusModel.Input(
                    cib,
                    state.evaluationTime(),
                    new Votes(3, 3),
                    SharedFileProblems.of(state),
                    new TreeMap<>(),
                    Optional.of(() -> new FailoverReadiness(state, new View(1, members), 1)));
            return new Snapshot(
                    SOURCE,
                    cib,
                    new Leadership(1, Optional.of(SOURCE), true),
                    true,
                    new TreeSet<>(NODES),
                    Optional.empty(),
                    PluginView.NONE,
                    true,
                    new LazyStatus(input, List.of()));
        }

        @Override
        public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
            throw new AssertionError(verb);
        }
    };

    @BeforeEach
    void seed() throws Xml.Malformed {
        String running = """
                <lrm_resource id="%1$s" class="lsb" type="app"><lrm_rsc_op id="%1$s_last_0" operation="start"
                call-id="1" rc-code="0" op-status="0" interval="0"/></lrm_resource>""";
        cib = Xml.parse("test", """
                <cib have-quorum="1" validate-with="pacemaker-3.9"><configuration>
                <crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                <nodes><node id="node1" uname="node1"/><node id="node2" uname="node2"/>
                <node id="node3" uname="node3"/></nodes>
                <resources><primitive id="web" class="lsb" type="app"/><primitive id="db" class="lsb" type="app"/>
                </resources><constraints><rsc_location id="home" rsc="web" node="node2" score="20"/></constraints>
                </configuration><status><node_state id="node1" uname="node1" %1$s><lrm id="node1">
                <lrm_resources>%2$s</lrm_resources></lrm></node_state>
                <node_state id="node2" uname="node2" %1$s/><node_state id="node3" uname="node3" %1$s/></status></cib>
                """.formatted(
                        "in_ccm='true' crmd='online' join='member' expected='member'",
                        running.formatted("web") + running.formatted("db")));
        apply(new Entry.Barrier(1, SOURCE, 1));
        apply(new Entry.Seed("id", cib, NODES, 1));
        for (NodeId node : NODES) {
            members.put(node, LIFE);
            apply(new Entry.Joined(1, node, LIFE, 1));
            apply(new Entry.Agents(node, LIFE, new TreeSet<>(List.of("lsb:app", LogLevel.WORD + 6)), 1));
        }
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, 1), entry).state();
    }

    private void report(NodeId node, String installed, Map<String, String> loaded) {
        String report = new SharedFileReport(true, installed, new TreeMap<>(loaded), "").encode();
        apply(new Entry.SetAttribute(node, SharedFileProblems.ATTRIBUTE + "/etc/app.conf", Optional.of(report), 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web db | v2 | v1      | v2 | web would start on node2 with another version of /etc/app.conf
            web db | v3 | v3      | v3 | web would start on node2 with another version of /etc/app.conf
            web    | v2 | v1      | v2 | web would start on node2 with another version of /etc/app.conf
            web    | v2 | missing | v2 | web needs /etc/app.conf, which is missing or unreadable on node2
            web db | v2 | v2      | v1 |
            web    | v3 | v3      | v3 |
            db     | v2 | v1      | v2 |
            """)
    void aTargetNeedsTheVersionInUse(String readers, String source, String target, String third, String obstacle) {
        Map<String, String> loaded = new TreeMap<>();
        List.of(readers.split(" ", -1)).forEach(reader -> loaded.put(reader, "v2"));
        report(SOURCE, source, loaded);
        report(TARGET, target, Map.of());
        report(NODES.getLast(), third, Map.of());

        assertThat(Typed.on(cluster, terminal, "systole", "rebalance", "--dry-run"))
                .as(terminal::err)
                .isEqualTo(ExitCode.OK);
        assertThat(terminal.out())
                .contains(obstacle == null ? "web would move to node2." : "web is not moved to node2: " + obstacle);

        assertThat(Typed.on(cluster, terminal, "systole", "move", "web", "node2", "--dry-run"))
                .isEqualTo(obstacle == null ? ExitCode.OK : ExitCode.UNSAFE);
    }
}
