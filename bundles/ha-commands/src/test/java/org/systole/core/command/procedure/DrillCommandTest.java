package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest.Operation;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.configuration.ConfigurationHistory;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.model.Role;
import org.systole.core.request.Caller;
import org.systole.core.request.Verb;
import org.systole.core.state.report.DrillConstraint;

/** The command runs on node1, with server0. The group server1 runs on node2, and node5 is idle. Nothing ever moves. */
class DrillCommandTest {
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private final FakeTerminal terminal = new FakeTerminal();

    private ExitCode run(String line) {
        terminal.clear();
        return Typed.on(cluster, terminal, ("systole " + line).split(" "));
    }

    private void require(String line) {
        assertThat(run(line)).as(terminal::err).isEqualTo(ExitCode.OK);
    }

    private List<String> constraints() {
        return cluster.snapshot().cib().childOrEmpty("configuration").childOrEmpty("constraints").children().stream()
                .map(Element::id)
                .toList();
    }

    @Test
    void theDryRunShowsTheWayToTheForecastTarget() {
        require("drill server1 --dry-run");

        assertThat(terminal.out())
                .contains("moves server1 from node2 to node5", "stop server1_fs on node2", "start server1_fs on node5")
                .doesNotContain("also interrupts");
        assertThat(cluster.snapshot().status().ifLost("node2").destinations())
                .containsEntry("server1", List.of("node5"));
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void needsAConfirmation() {
        assertThat(run("drill server1")).isEqualTo(ExitCode.UNSAFE);

        assertThat(terminal.out()).contains("moves server1 from node2 to node5");
        assertThat(terminal.err()).contains("add --yes");
        assertThat(cluster.asked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            | server9 | NO_SUCH_OBJECT | There is no resource
            | server1_fs | INVALID | systole drill server1
            | strip | INVALID | systole fencing drill
            resource create all lsb:all clone --force | all-clone | INVALID | clone without a primary
            resource disable server1 | server1 | UNSAFE | is disabled
            resource unmanage server1 | server1 | UNSAFE | is unmanaged
            standby node5 | server1 | UNSAFE | needs a HEALTHY cluster
            constraint location server2 prefers node5=5000 | server1 | UNSAFE | actions pending
            constraint update home1 score=INFINITY | server1 | UNSAFE | would stay on node2
            resource meta server1 resource-stickiness=INFINITY | server1 | UNSAFE | would stay on node2
            | server0 --fence | UNSAFE | Run it on another node
            property set stonith-enabled=false | server1 --fence | UNSAFE | Fencing is disabled
            stonith update strip pcmk_reboot_action=off | server1 --fence | UNSAFE | does not reboot node2
            | server1 --check true | USAGE | only from a shell
            | server1 --check-timeout 5 | USAGE | needs --check
            | server1 --timeout 900 | USAGE | at most 840
            """)
    void theDrillAndItsDryRunRefuseTheSame(String preparation, String arguments, ExitCode code, String message) {
        if (preparation != null) {
            require(preparation);
        }
        int requests = cluster.asked().size();

        for (String mode : List.of(" --dry-run", " --yes")) {
            assertThat(run("drill " + arguments + mode)).as(terminal::err).isEqualTo(code);
            assertThat(terminal.err()).contains(message);
        }
        assertThat(cluster.asked()).hasSize(requests);
    }

    @Test
    void refusesATargetThatClientsCannotReach() {
        cluster.withoutCarrier("node5", "server1_address");

        for (String mode : List.of("--dry-run", "--yes", "--fence --yes")) {
            assertThat(run("drill server1 " + mode)).isEqualTo(ExitCode.UNSAFE);
            assertThat(terminal.err()).contains("device eth0 of node5 has no carrier");
        }
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void aPinnedServiceCanBeDrilledByFencing() {
        require("constraint update home1 score=INFINITY");

        require("drill server1 --fence --dry-run");

        assertThat(terminal.out()).contains("fence node2 (reboot)", "run server1 on node5");
    }

    @Test
    void aDependentServiceIsNamedAndRefusedBySafe() {
        require("constraint order server1 then server2");

        require("drill server1 --dry-run");
        assertThat(terminal.out()).contains("It also interrupts server2.");

        assertThat(run("drill server1 --safe --yes")).isEqualTo(ExitCode.UNSAFE);
    }

    @Test
    void fencingNeedsTheRightToFenceBeforeAnythingChanges() {
        terminal.by(Caller.user("bob", List.of(Caller.MEMBERS)));

        require("drill server1 --dry-run");
        assertThat(run("drill server1 --fence --yes")).isEqualTo(ExitCode.NOT_ALLOWED);
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void aCheckThatFailsBeforehandChangesNothing() {
        terminal.file(Terminal.CHECK + "0", "").file(Terminal.CHECK + "30/errors", "exit code 7");

        assertThat(run("drill server1 --yes --check ...")).isEqualTo(ExitCode.UNSAFE);

        assertThat(terminal.err()).contains("exit code 7");
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void anOperatorsDrillThatTimesOutLeavesNoConstraint() {
        terminal.by(Caller.of("ola", Role.OPERATOR));
        List<String> before = constraints();

        assertThat(run("drill server1 --yes --timeout 1")).as(terminal::err).isEqualTo(ExitCode.TIMEOUT);

        assertThat(cluster.asked())
                .filteredOn(verb -> !(verb instanceof Verb.CheckTargets))
                .extracting(verb -> ((Verb.ChangeConfiguration) verb).request().operation())
                .containsExactly(Operation.CREATE, Operation.DELETE_ALL);
        assertThat(constraints()).isEqualTo(before);
    }

    @Test
    void theAuditLogDoesNotCallAFailedDrillDone() {
        List<String> outcomes = new ArrayList<>();
        Session.Surroundings surroundings = new Session.Surroundings(
                cluster,
                entry -> outcomes.add(entry.outcome()),
                PlanForecast.withScheduler(FakeCluster.CLOCK),
                FakeCluster.CLOCK);

        new Commands(surroundings, (_, bug) -> outcomes.add(bug.toString()))
                .run(List.of("systole drill server1 --yes --timeout 1 --output-as=json".split(" ")), terminal);

        assertThat(outcomes).noneMatch(outcome -> outcome.startsWith("done"));
        assertThat(outcomes.getLast()).startsWith("failed: The drill of server1 has not passed.");
        assertThat(terminal.out()).containsPattern("\"confirm\": ?\\[\"interrupts\"]");
    }

    @Test
    void aServiceThatCannotMoveBackFailsTheDrill() {
        Element ban = Element.of("rsc_location", "id", "late", "rsc", "server1", "node", "node2", "score", "-INFINITY");
        cluster.then(cib -> {
            Element configuration = cib.childOrEmpty("configuration");
            Element constraints = configuration.childOrEmpty("constraints");
            return constraints.children().contains(ban)
                    ? cib
                    : cib.replacing(configuration.replacing(constraints.and(ban)))
                            .replacing(withServer1OnNode5(cib.childOrEmpty("status")));
        });

        assertThat(run("drill server1 --yes --timeout 20")).as(terminal::err).isEqualTo(ExitCode.ERROR);

        assertThat(terminal.err()).contains("has not passed", "cannot move back to node2");
    }

    private static Element withServer1OnNode5(Element status) {
        Map<String, String> swap = Map.of("node2", "node5", "node5", "node2");
        return status.mapChildren(node -> status.children("node_state")
                .filter(other -> other.attribute("uname", "").equals(swap.get(node.attribute("uname", ""))))
                .findFirst()
                .map(other -> node.replacing(other.childOrEmpty("lrm")))
                .orElse(node));
    }

    private void startOtherDrill() {
        DrillConstraint other =
                new DrillConstraint("server1", new NodeId("node3"), 1, 1, FakeCluster.NOW.plusSeconds(60));
        String xml = other.preferring("node5", List.of()).toString();
        assertThat(Typed.on(cluster, terminal, "cibadmin", "-C", "-o", "constraints", "-X", xml))
                .as(terminal::err)
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void anotherDrillIsShownBlocksThisOneAndCanBeEnded() {
        startOtherDrill();

        assertThat(run("drill server2 --yes")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("a drill of server1 is in progress on node3");
        run("status");
        assertThat(terminal.out()).contains("NOTE   a drill of server1 is in progress");
        require("config export");
        assertThat(terminal.out()).doesNotContain(DrillConstraint.ID);

        require("resource clear server1");
        assertThat(constraints()).doesNotContain(DrillConstraint.ID);
    }

    @Test
    void aRollbackNeitherEndsADrillNorRevivesOne() {
        require("resource meta server2 priority=1");
        String before = version();
        startOtherDrill();
        String during = version();

        require("config rollback --yes " + before);
        assertThat(constraints()).contains(DrillConstraint.ID);

        require("resource clear server1");
        require("config rollback --yes " + during);
        assertThat(constraints()).doesNotContain(DrillConstraint.ID);
    }

    private String version() {
        return ConfigurationHistory.name(CibVersion.of(cluster.snapshot().cib()));
    }

    @Test
    void anOperatorsMoveOutweighsTheConstraint() {
        startOtherDrill();

        assertThat(Typed.on(cluster, terminal, "crm_resource", "--move", "-r", "server1", "-N", "node4"))
                .isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().plan().orElseThrow().placement())
                .hasEntrySatisfying(
                        new ResourceId("server1_fs"), nodes -> assertThat(nodes).containsExactly(new NodeId("node4")));
    }
}
