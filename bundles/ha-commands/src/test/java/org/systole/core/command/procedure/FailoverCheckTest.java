package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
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
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.report.TargetCheckRequest;
import org.systole.core.state.report.TargetReport;
import org.systole.core.status.StatusModel;

class FailoverCheckTest {
    private static final NodeId COORDINATOR = new NodeId("node1");
    private static final NodeId TARGET = new NodeId("node2");
    private static final NodeId THIRD = new NodeId("node3");
    private static final List<NodeId> NODES = List.of(COORDINATOR, TARGET, THIRD);
    private static final Incarnation LIFE = new Incarnation("uuid", "boot", 1);

    private final FakeTerminal terminal = new FakeTerminal().through("socket");
    private final List<Verb> asked = new ArrayList<>();
    private Element cib;
    private ClusterState state = ClusterState.empty();
    /** What the target publishes as soon as it is asked. */
    private String report = "7";

    private Answer answer = new Answer.Done("asked");

    private final ClusterAccess cluster = new ClusterAccess() {
        @Override
        public Snapshot snapshot() {
            View view = new View(1, new TreeMap<>(Map.of(COORDINATOR, LIFE, TARGET, LIFE, THIRD, LIFE)));
            SortedMap<NodeId, SortedSet<String>> agents = new TreeMap<>();
            state.nodes().forEach((node, record) -> agents.put(node, record.agents()));
            StatusModel.Input input = new StatusModel.Input(
                    cib,
                    state.evaluationTime(),
                    new Votes(3, 3),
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
            return CompletableFuture.completedFuture(answer);
        }
    };

    @BeforeEach
    void seed() throws Xml.Malformed {
        cib = Xml.parse("test", """
                <cib have-quorum="1"><configuration><crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                <nodes><node id="node1" uname="node1"/><node id="node2" uname="node2"/>
                <node id="node3" uname="node3"/></nodes>
                <resources><group id="shop"><primitive id="web" class="lsb" type="web"/></group>
                <primitive id="db" class="lsb" type="db"/></resources><constraints>
                <rsc_location id="home" rsc="shop" node="node1" score="20"/>
                <rsc_location id="next" rsc="shop" node="node2" score="10"/>
                <rsc_location id="not-third" rsc="shop" node="node3" score="-INFINITY"/>
                <rsc_location id="db-home" rsc="db" node="node3" score="20"/></constraints>
                </configuration><status>%s</status></cib>
                """.formatted(status(COORDINATOR, "web") + status(TARGET, "") + status(THIRD, "db")));
        apply(new Entry.Barrier(1, COORDINATOR, 1));
        apply(new Entry.Seed("id", cib, NODES, 1));
        for (NodeId node : NODES) {
            apply(new Entry.Joined(1, node, LIFE, 1));
            setLevel(node, LogLevel.NEWEST);
        }
    }

    private static String status(NodeId node, String running) {
        String resources = Stream.of("web", "db")
                .map(id -> """
                        <lrm_resource id="%1$s" class="lsb" type="%1$s"><lrm_rsc_op id="%1$s_last_0" operation="%2$s"
                        call-id="1" rc-code="0" op-status="0" interval="0"/></lrm_resource>""".formatted(id, id.equals(running) ? "start" : "stop"))
                .collect(Collectors.joining());
        return """
                <node_state id="%1$s" uname="%1$s" in_ccm="true" crmd="online" join="member" expected="member"
                crm-debug-origin="systole"><lrm id="%1$s"><lrm_resources>%2$s</lrm_resources></lrm></node_state>""".formatted(node, resources);
    }

    private void setLevel(NodeId node, int level) {
        apply(new Entry.Agents(node, LIFE, new TreeSet<>(List.of("lsb:web", "lsb:db", LogLevel.WORD + level)), 1));
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, 1), entry).state();
    }

    private ExitCode check(String... arguments) {
        return systole(Stream.concat(Stream.of("failover", "check"), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private ExitCode systole(String... arguments) {
        terminal.clear();
        return Typed.on(
                cluster,
                terminal,
                Stream.concat(Stream.of("systole"), Stream.of(arguments)).toArray(String[]::new));
    }

    private String rebootStep(String previous, int seconds) throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String caller = ProcessHandle.current().pid() + "-"
                + stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[19];
        systole("reboot-step", caller, "reboot", previous, String.valueOf(seconds));
        return terminal.out() + terminal.err();
    }

    @Test
    void aDrillDoesNotBeginIfTheTargetHasLostAFileSinceItsLastCheck() {
        report = "7|web FAILED lost";
        assertThat(systole("drill", "shop", "--dry-run")).as(terminal::err).isEqualTo(ExitCode.OK);

        assertThat(systole("drill", "shop", "--yes", "--timeout=4")).isEqualTo(ExitCode.UNSAFE);

        assertThat(terminal.err()).contains("web fails its check on its failover target node2: lost");
        assertThat(asked).singleElement().isInstanceOf(Verb.CheckTargets.class);
    }

    @Test
    void aRebootWaitsIfTheTargetHasLostAFileSinceItsLastCheck() throws IOException {
        report = "7|web FAILED lost";

        assertThat(rebootStep("waiting", 0)).startsWith("checking");
        assertThat(rebootStep("checking", 1)).startsWith("waiting").contains("[failover-check-failed:shop]");
        assertThat(rebootStep("waiting", 1)).startsWith("waiting");

        assertThat(asked).singleElement().isInstanceOf(Verb.CheckTargets.class);
    }

    @Test
    void aRebootWaitsForUnfinishedChecksOnItsTargetsOnly() throws IOException {
        report = "6";

        assertThat(rebootStep("waiting", 0)).startsWith("checking");
        assertThat(rebootStep("checking", 600)).startsWith("checking");

        apply(new Entry.SetAttribute(TARGET, TargetReport.ATTRIBUTE, Optional.of("7"), 1));
        apply(new Entry.SetAttribute(THIRD, TargetCheckRequest.ATTRIBUTE, Optional.of("7"), 1));
        assertThat(rebootStep("checking", 601)).startsWith("held node1 has the turn");
    }

    @Test
    void aDrillDoesNotBeginWhileTheCheckOnTheTargetHangs() {
        report = "6";

        assertThat(systole("drill", "shop", "--yes", "--timeout=4")).isEqualTo(ExitCode.UNSAFE);

        assertThat(terminal.err()).contains("the checks on node2 have not finished");
        assertThat(asked).singleElement().isInstanceOf(Verb.CheckTargets.class);
    }

    @Test
    void nothingMovesUntilTheRequestForChecksIsConfirmed() throws IOException {
        answer = new Answer.Unknown("no response");

        assertThat(systole("drill", "shop", "--yes", "--timeout=4")).isEqualTo(ExitCode.TIMEOUT);
        assertThat(rebootStep("waiting", 0)).startsWith("waiting").contains("has not confirmed");
        assertThat(asked).hasSize(2).allMatch(Verb.CheckTargets.class::isInstance);

        answer = new Answer.Done("asked");
        assertThat(rebootStep("waiting", 1)).startsWith("checking");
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
    void refusesAnUnknownName() {
        assertThat(check("")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(check("shopp")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("Did you mean 'shop'?");
        assertThat(asked).isEmpty();
    }
}
