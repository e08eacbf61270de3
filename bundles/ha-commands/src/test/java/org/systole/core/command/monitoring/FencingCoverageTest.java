package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.FencingTools;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.console.PluginView;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.status.StatusModel;

/** As in the founding example, the spare node5 has no device. */
class FencingCoverageTest {
    private static final List<NodeId> NODES =
            Stream.of("node1", "node2", "node5").map(NodeId::new).toList();

    private DeviceReports reports = DeviceReports.NONE;
    private final FakeTerminal terminal = new FakeTerminal();

    private static Element cib() {
        try {
            return Xml.parse("test", """
                    <cib><configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/>
                    <node id="5" uname="node5"/></nodes><resources>
                    <primitive id="pdu" class="stonith" type="apc"><instance_attributes id="i"><nvpair id="n"
                    name="pcmk_host_map" value="node1:1;node2:2"/></instance_attributes></primitive></resources>
                    </configuration><status><node_state id="1" uname="node1"/><node_state id="2" uname="node2"/>
                    <node_state id="5" uname="node5"/></status></cib>
                    """);
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private static String digest() {
        return FencingDevices.of(cib(), FakeCluster.CLOCK.instant(), FakeCluster.CLOCK.getZone())
                .device("pdu")
                .orElseThrow()
                .digest();
    }

    private static DeviceReport report(String node, boolean ok, String said) {
        SortedSet<NodeId> read = ok ? new TreeSet<>(NODES.subList(0, 2)) : new TreeSet<>();
        long at = FakeCluster.CLOCK.instant().getEpochSecond() - 40;
        return new DeviceReport("pdu", new NodeId(node), digest(), ok, read, said, at);
    }

    private ClusterAccess.Snapshot snapshot() {
        Incarnation life = new Incarnation("uuid", "boot", 1);
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        List<Entry> entries = new ArrayList<>(List.of(new Entry.Seed("id", cib(), NODES, 1)));
        for (NodeId node : NODES) {
            members.put(node, life);
            entries.add(new Entry.Joined(0, node, life, 1));
            entries.add(new Entry.Agents(
                    node, life, new TreeSet<>(List.of("stonith:apc", LogLevel.WORD + LogLevel.NEWEST)), 1));
        }
        reports.all().forEach(report -> entries.add(new Entry.DevicesProved(report.node(), life, List.of(report), 1)));
        ClusterState state = ClusterState.empty();
        for (Entry entry : entries) {
            state = Applier.apply(state, new Position(0, 1), entry).state();
        }
        FailoverReadiness readiness = new FailoverReadiness(state, new View(1, members), 1);
        StatusModel.Input input = new StatusModel.Input(
                cib(),
                state.evaluationTime(),
                new Votes(3, 3),
                List.of(),
                new TreeMap<>(),
                Optional.of(() -> readiness));
        return new ClusterAccess.Snapshot(
                NODES.get(0),
                cib(),
                Leadership.NONE,
                true,
                new TreeSet<>(NODES),
                Optional.empty(),
                PluginView.NONE,
                true,
                new LazyStatus(input, List.of()));
    }

    private ExitCode check() {
        ClusterAccess.Snapshot snapshot = snapshot();
        ClusterAccess cluster = new ClusterAccess() {
            @Override
            public Snapshot snapshot() {
                return snapshot;
            }

            @Override
            public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
                return CompletableFuture.completedFuture(new Answer.Done("asked for " + verb));
            }

            @Override
            public FencingTools fencing() {
                return new Reported(reports);
            }
        };
        Commands commands = new Commands(
                new Session.Surroundings(
                        cluster, entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK),
                (program, bug) -> {
                    throw bug;
                });
        return commands.run(List.of("systole", "fencing", "check"), terminal);
    }

    private record Reported(DeviceReports reports) implements FencingTools {
        @Override
        public SortedSet<String> types() {
            return new TreeSet<>();
        }

        @Override
        public Optional<Metadata> metadata(String type) {
            return Optional.empty();
        }

        @Override
        public Optional<Outcome> look(String device, Kind kind, Duration timeout) {
            return Optional.empty();
        }
    }

    @Test
    void saysWhoIsNotCoveredAndWhoOnPaperOnly() {
        assertThat(check()).isEqualTo(ExitCode.ERROR);

        assertThat(terminal.out())
                .contains("node1\tlevel 1\tpdu (stonith:apc)\tfrom node2 node5\tnot verified")
                .contains("node5\tNO DEVICE");
        assertThat(terminal.err())
                .contains(
                        "node5 has no fence device",
                        "no device check has verified that node1 can be fenced; run: systole fencing");
    }

    @Test
    void saysWhoProvedWhatAndWhereItFailed() {
        reports = new DeviceReports(
                List.of(
                        report("node1", true, "read"),
                        report("node2", false, "wrong password"),
                        report("node5", true, "")),
                0);

        assertThat(check()).as("node5 is still not covered").isEqualTo(ExitCode.ERROR);

        assertThat(terminal.out())
                .contains("node1\tlevel 1\tpdu (stonith:apc)\tfrom node2 node5\tverified by node5 40 s ago"
                        + "\tFAILED from node2 40 s ago: wrong password")
                .contains(
                        "node2\tlevel 1\tpdu (stonith:apc)\tfrom node1 node5\tverified by node1 40 s ago, node5 40 s ago");
        assertThat(terminal.err()).doesNotContain("no device check has verified");
    }

    @Test
    void whatOnlyTheNodeItselfProvedIsNoProof() {
        reports = new DeviceReports(List.of(report("node1", true, "read")), 0);
        check();

        assertThat(terminal.err())
                .contains("no device check has verified that node1")
                .doesNotContain("no device check has verified that node2");
    }

    @Test
    void tellsTheSameToThoseWhoReadNoLines() {
        reports = new DeviceReports(List.of(report("node2", false, "wrong password"), report("node5", true, "")), 0);

        FencingReport fencing = snapshot().status().readiness().fencingReport();

        assertThat(fencing.enabled()).isTrue();
        assertThat(fencing.nodes()).extracting(FencingReport.Target::node).containsExactly("node1", "node2", "node5");
        assertThat(fencing.nodes()).extracting(FencingReport.Target::verified).containsExactly(true, true, false);
        assertThat(fencing.nodes().get(0).devices())
                .containsExactly(new FencingReport.DeviceUse(
                        1,
                        "pdu",
                        "apc",
                        List.of("1"),
                        List.of("node2", "node5"),
                        reports.all().subList(1, 2),
                        reports.all().subList(0, 1)));
        assertThat(fencing.nodes().get(2).devices()).isEmpty();
        assertThat(fencing.problems()).singleElement().asString().startsWith("node5 has no fence device");
    }
}
