package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.RebootTurnChanges;
import org.systole.cib.view.RebootTurn;
import org.systole.cib.view.RebootTurn.Phase;
import org.systole.cib.view.Turns;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.model.Role;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.status.NodeStates;

/** The node's decisions, as node1. Nothing here runs a program: only the client script does. */
class RebootStepTest {
    private static final Instant FUTURE = Instant.parse("2200-01-01T00:00:00Z");

    private final FakeTerminal terminal = new FakeTerminal().through("socket");
    private FakeCluster cluster;
    private String caller;
    private String state = "waiting";

    @BeforeEach
    void threeVotersWithWebOnNode1() throws IOException, Xml.Malformed {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        caller = ProcessHandle.current().pid() + "-"
                + stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[19];
        use(3, "", "");
    }

    private void use(int nodes, String workers, String constraints) throws Xml.Malformed {
        List<String> names =
                Stream.iterate(1, n -> n + 1).limit(nodes).map(n -> "node" + n).toList();
        cluster = FakeCluster.of(Xml.parse("test", """
                <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
                <configuration><crm_config><cluster_property_set id="options">
                  <nvpair id="fencing" name="stonith-enabled" value="false"/>
                  <nvpair id="pair" name="two-node" value="false"/></cluster_property_set></crm_config>
                <nodes>%s</nodes><resources><primitive id="web" class="lsb" type="web"/></resources>
                <constraints>%s</constraints>
                <rsc_defaults><meta_attributes id="m"><nvpair id="s" name="resource-stickiness" value="9"/>
                </meta_attributes></rsc_defaults></configuration><status workers="%s">%s</status></cib>""".formatted(
                        each(names, "<node id='%1$s' uname='%1$s'/>"),
                        constraints,
                        workers,
                        each(
                                names,
                                "<node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member'"
                                        + " expected='member' crm-debug-origin='systole'/>"))));
        runWebOn("node1");
    }

    private static String each(List<String> names, String format) {
        return names.stream().map(format::formatted).collect(Collectors.joining());
    }

    private void edit(UnaryOperator<Element> change) {
        Snapshot s = cluster.snapshot();
        Element cib = change.apply(s.cib());
        TreeSet<NodeId> present = cib.childOrEmpty("status")
                .children("node_state")
                .filter(node -> node.attribute("in_ccm", "").equals("true"))
                .map(node -> new NodeId(node.id()))
                .collect(Collectors.toCollection(TreeSet::new));
        cluster.with(new Snapshot(
                s.self(), cib, s.leadership(), true, present, Optional.empty(), s.agents(), List.of(), List.of()));
    }

    private void runWebOn(String place) {
        edit(cib -> cib.replacing(cib.childOrEmpty("status").mapChildren(node -> {
            Element operation = Element.of(
                            "lrm_rsc_op", "id", "web_last_0", "call-id", "1", "rc-code", "0", "op-status", "0")
                    .with("interval", "0")
                    .with("operation", node.id().equals(place) ? "start" : "stop");
            return node.withChildren(List.of(Element.of("lrm", "id", node.id())
                    .and(Element.of("lrm_resources")
                            .and(Element.of("lrm_resource", "id", "web", "class", "lsb", "type", "web")
                                    .and(operation)))));
        })));
    }

    private void giveTurn(String node, Phase phase, String domain, Instant deadline) {
        RebootTurn turn = new RebootTurn(node, phase, domain, "b", "1-1", deadline, "");
        edit(cib -> {
            CibRequest request = new RebootTurnChanges(cib.childOrEmpty("configuration"), "root").store(turn);
            return CibChanges.draft(cib, request);
        });
    }

    private ExitCode systole(String line) {
        terminal.clear();
        return Typed.on(cluster, terminal, ("systole " + line).split(" "));
    }

    private void require(String line) {
        assertThat(systole(line)).as(terminal.err()).isEqualTo(ExitCode.OK);
    }

    private String step(String goal, int unchangedSeconds) {
        if (systole("reboot-step " + caller + " " + goal + " " + state + " " + unchangedSeconds) != ExitCode.OK) {
            return "refused " + terminal.err();
        }
        state = terminal.out().split(" ", 2)[0];
        return terminal.out();
    }

    /** The checks on the failover targets pass at once here; see FailoverCheckTest. */
    private String step(String goal) {
        String response = step(goal, 0);
        return response.startsWith("checking") ? step(goal, 0) : response;
    }

    private Optional<Phase> phase() {
        return Turns.of(cluster.snapshot().cib().childOrEmpty("configuration"))
                .ofNode("node1")
                .map(RebootTurn::phase);
    }

    private void reachTheCommand() {
        assertThat(step("command")).startsWith("held node1 has the turn");
        runWebOn("node2");
        assertThat(step("command")).startsWith("go");
    }

    @Test
    void goesOnOnlyWhenTheServiceRunsElsewhere() {
        assertThat(step("command")).startsWith("held node1 has the turn");
        assertThat(step("command")).startsWith("held Waiting: the services are moving");
        runWebOn("nowhere");
        assertThat(step("command")).startsWith("held Waiting: the services are moving");
        runWebOn("node2");
        assertThat(step("command")).startsWith("go");
        assertThat(phase()).contains(Phase.COMMAND);
        assertThat(step("reboot")).startsWith("go Rebooting node1");
        assertThat(step("start")).contains("node1 is rebooting already");
    }

    @Test
    void saysWhatItWaitsFor() {
        require("standby node3");
        assertThat(step("command")).startsWith("waiting").contains("not HEALTHY", "[node-standby:node3]");
        giveTurn("node2", Phase.REBOOTING, "voters", FUTURE);
        assertThat(step("command")).startsWith("waiting Waiting: node2 is rebooting");
        assertThat(systole("reboot release node2")).isEqualTo(ExitCode.UNSAFE);
        assertThat(systole("online node2")).isEqualTo(ExitCode.UNSAFE);

        giveTurn("node2", Phase.REBOOTING, "voters", Instant.EPOCH);
        edit(cib -> NodeStates.withNodeDown(cib, "node2"));
        assertThat(step("command")).contains("node2 has not returned", "systole reboot release node2");
        require("reboot release node2");
        assertThat(step("command")).contains("[node-offline:node2]");
    }

    @Test
    void noAcknowledgementLetsItEndTheQuorum() {
        edit(cib -> NodeStates.withNodeDown(cib, "node3"));
        require("acknowledge node-offline");
        assertThat(step("command")).startsWith("waiting").contains("would have no quorum");
    }

    @Test
    void noAcknowledgementLetsItRebootUnderAnUnmanagedResource() {
        require("resource update web meta is-managed=false");
        require("acknowledge failover-no-target");
        assertThat(step("command")).startsWith("waiting").contains("web is unmanaged");
    }

    @Test
    void returnsToServiceIfAnotherNodeFailsDuringTheCommand() {
        reachTheCommand();
        edit(cib -> NodeStates.withNodeDown(cib, "node3"));
        assertThat(step("reboot")).startsWith("waiting node1 returns to service");
        assertThat(phase()).isEmpty();
    }

    @Test
    void returnsToServiceIfClientsCannotReachTheOtherNode() {
        reachTheCommand();
        cluster.withoutCarrier("node2", "web");

        assertThat(step("reboot"))
                .startsWith("waiting node1 returns to service")
                .contains("resource-unreachable:web");
        assertThat(phase()).isEmpty();
    }

    @Test
    void takesNoTurnThatWouldMoveAServiceOutOfReach() {
        cluster.withoutCarrier("node2", "web");

        assertThat(step("command")).startsWith("waiting").contains("clients cannot reach web on node2");
        assertThat(phase()).isEmpty();
    }

    @Test
    void givesUpIfTheServiceStaysDown() {
        step("command");
        runWebOn("nowhere");
        require("constraint location web avoids node2 node3");
        assertThat(step("command", 29)).startsWith("held").contains("web is stopped");
        assertThat(step("command", 30)).startsWith("refused").contains("returns to service without a reboot");
        assertThat(phase()).isEmpty();
    }

    @Test
    void aServiceWithoutATargetStopsOnlyIfThatIsAcknowledged() {
        require("constraint location web avoids node2 node3");
        assertThat(step("command")).startsWith("waiting").contains("web could run nowhere else");
        require("acknowledge failover-no-target:web");
        step("command");
        runWebOn("nowhere");
        assertThat(step("command")).startsWith("go");
    }

    @Test
    void aFailedNodeKeepsItsTurnUntilARetrySucceeds() {
        reachTheCommand();
        step("failed:broken");
        step("cancel");
        assertThat(systole("status")).isEqualTo(ExitCode.ERROR);
        assertThat(terminal.out()).contains("reboot-halted:node1", "has failed: broken");

        require("standby node3");
        assertThat(step("command")).startsWith("held Waiting");
        assertThat(phase()).contains(Phase.FAILED);
        require("online node3");
        assertThat(step("command")).startsWith("go");
    }

    @Test
    void anOperatorsStandbyOutlastsTheTurn() {
        reachTheCommand();
        require("standby node1");
        step("cancel");
        assertThat(phase()).isEmpty();
        assertThat(cluster.snapshot().report().node("node1").orElseThrow().standby())
                .isTrue();
        assertThat(step("command")).startsWith("held node1 has the turn");
    }

    @Test
    void aReleasedTurnIsNotTakenAgain() {
        step("command");
        require("reboot release node1 --force");
        assertThat(step("command")).startsWith("refused").contains("has released the turn");
    }

    @Test
    void doesNotGoOnWithoutAnAnswerFromTheLeader() {
        step("command");
        runWebOn("node2");
        cluster.answering(new Answer.Unknown("the leader has changed"));
        assertThat(step("command")).startsWith("held Waiting: the leader has changed");
        assertThat(step("command")).startsWith("go");
    }

    @Test
    void aWorkerWaitsOnlyForItsOwnDomainAndForFailures() throws Xml.Malformed {
        use(
                6,
                "node1 node2 node3",
                each(
                        List.of("node1", "node2"),
                        "<rsc_location id='%1$s-web' rsc='web' node='%1$s' score='0' resource-discovery='exclusive'/>"));
        giveTurn("node3", Phase.REBOOTING, "with-node3", Instant.EPOCH);
        assertThat(step("command")).startsWith("waiting").contains("overdue");
        giveTurn("node3", Phase.REBOOTING, "with-node3", FUTURE);
        edit(cib -> NodeStates.withNodeDown(cib, "node3"));
        reachTheCommand();

        step("cancel");
        giveTurn("node2", Phase.MOVING, "with-node1", FUTURE);
        assertThat(step("command")).startsWith("waiting Waiting: node2 is moving");
    }

    @Test
    void aSingleNodeStopsItsServices() throws Xml.Malformed {
        use(1, "", "");
        assertThat(step("reboot")).contains("is the only node: its services stop");
        runWebOn("nowhere");
        assertThat(step("reboot")).startsWith("go");
    }

    @Test
    void refusesWhatWaitingCannotFix() throws Xml.Malformed {
        assertThat(systole("reboot-step 1-999999999999 start waiting 0")).isEqualTo(ExitCode.UNSAFE);
        assertThat(systole("reboot-step " + caller + " start waiting 0 node2")).isEqualTo(ExitCode.USAGE);
        assertThat(systole("reboot node2 --dry-run")).isEqualTo(ExitCode.USAGE);
        assertThat(systole("reboot")).isEqualTo(ExitCode.USAGE);

        use(2, "", "");
        assertThat(step("start")).contains("would lose its quorum", "two-node=true");
        assertThat(cluster.asked()).isEmpty();
        require("property set two-node=true");
        edit(cib -> NodeStates.withNodeDown(cib, "node2"));
        assertThat(step("command")).startsWith("waiting");

        terminal.by(Caller.of("olga", Role.OPERATOR));
        assertThat(step("start")).contains("permission denied");
    }

    @Test
    void aDryRunShowsTheMove() {
        require("reboot --dry-run -- apt-get -y upgrade");
        assertThat(terminal.out())
                .contains("would not have to wait", "web", "run: apt-get -y upgrade", "with: systemctl reboot");
        assertThat(cluster.asked()).isEmpty();
    }
}
