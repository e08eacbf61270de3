package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.console.PluginView;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Position;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Applier;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.TargetCheckRequest;
import org.systole.core.state.TargetReport;
import org.systole.core.status.StatusModel;

class FailoverCheckTest {
    private static final NodeId COORDINATOR = new NodeId("node1");
    private static final NodeId TARGET = new NodeId("node2");
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    private final FakeTerminal terminal = new FakeTerminal();
    private final List<Verb> asked = new ArrayList<>();
    private Element cib;
    private ClusterState state = ClusterState.empty();
    /** What the target publishes as soon as it is asked. */
    private String report = "7";

    private final ClusterAccess cluster = new ClusterAccess() {
        @Override
        public Snapshot snapshot() {
            View view = new View(1, new TreeMap<>(Map.of(COORDINATOR, LIFE, TARGET, LIFE)));
            SortedMap<NodeId, SortedSet<String>> agents = new TreeMap<>();
            state.nodes().forEach((node, record) -> agents.put(node, record.agents()));
            StatusModel.Input input = new StatusModel.Input(
                    cib,
                    state.evaluationTime(),
                    new Votes(2, 2),
                    List.of(),
                    agents,
                    Optional.of(() -> new FailoverReadiness(state, view, 1)));
            return new Snapshot(
                    COORDINATOR,
                    cib,
                    new Leadership(1, Optional.of(COORDINATOR), true),
                    true,
                    new TreeSet<>(agents.keySet()),
                    Optional.empty(),
                    PluginView.NONE,
                    true,
                    new LazyStatus(input, List.of()));
        }

        @Override
        public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
            asked.add(verb);
            apply(new Entry.SetAttribute(TARGET, TargetCheckRequest.ATTRIBUTE, Optional.of("7"), 1));
            apply(new Entry.SetAttribute(TARGET, TargetReport.ATTRIBUTE, Optional.of(report), 1));
            return CompletableFuture.completedFuture(new Answer.Done("asked"));
        }
    };

    @BeforeEach
    void seed() throws Xml.Malformed {
        cib = Xml.parse(
                "test",
                """
                <cib><configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
                <resources><group id="shop"><primitive id="web" class="lsb" type="web"/></group>
                <primitive id="db" class="lsb" type="db"/></resources></configuration><status/></cib>
                """);
        apply(new Entry.Barrier(1, COORDINATOR, 1));
        apply(new Entry.Seed("id", cib, List.of(COORDINATOR, TARGET), 1));
        for (NodeId node : List.of(COORDINATOR, TARGET)) {
            apply(new Entry.Joined(1, node, LIFE, 1));
            setLevel(node, LogLevel.NEWEST);
        }
    }

    private void setLevel(NodeId node, int level) {
        apply(new Entry.Agents(node, LIFE, new TreeSet<>(List.of(LogLevel.WORD + level)), 1));
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, 1), entry).state();
    }

    private ExitCode check(String... arguments) {
        Session.Surroundings surroundings = new Session.Surroundings(
                cluster, entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(
                        Stream.concat(Stream.of("systole", "failover", "check"), Stream.of(arguments))
                                .toList(),
                        terminal);
    }

    @Test
    void failsOnlyForAFailureOfARequestedService() {
        report = "7|web FAILED no image|db INCONCLUSIVE no response";
        assertThat(check("shop")).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.out())
                .contains("FAILED        web on node2: no image")
                .doesNotContain("db");
        assertThat(check("db")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("inconclusive  db on node2: no response", "No check has failed.");
    }

    @Test
    void printsEachFindingAsJson() {
        report = "7|web FAILED lost";
        assertThat(check("--output-as=json")).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.out().replaceAll("[\\s\"]", ""))
                .contains("findings:[{service:shop,resource:web,node:node2,failed:true,reason:lost}]");
    }

    @Test
    void doesNotTakeAnEarlierAnswerForThisOne() {
        report = "6";
        assertThat(check("--timeout=1")).isEqualTo(ExitCode.TIMEOUT);
        assertThat(terminal.err()).contains("The checks on node2 have not finished");
        assertThat(terminal.out()).doesNotContain("No check has failed.");
    }

    @Test
    void namesTheNodesOfAnEarlierVersionAndSendsNothingToSuchACoordinator() {
        setLevel(TARGET, 5);
        assertThat(check()).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("an earlier version, which checks nothing, runs on node2");
        setLevel(COORDINATOR, 5);
        assertThat(check()).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.err()).contains("The coordinator runs an earlier version");
        assertThat(asked).hasSize(1);
    }

    @Test
    void refusesAnUnknownName() {
        assertThat(check("")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(check("shopp")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("Did you mean 'shop'?");
        assertThat(asked).isEmpty();
    }
}
