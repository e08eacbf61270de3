package org.systole.core.command.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

class PlannedMoveTest {
    private FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
    private final FakeTerminal terminal = new FakeTerminal();

    private ExitCode run(String... words) {
        Clock clock = Clock.systemUTC();
        Session.Surroundings surroundings =
                new Session.Surroundings(cluster, entry -> {}, PlanForecast.withScheduler(clock), clock);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(words), terminal);
    }

    /** The histories of a group on two nodes, exchanged: it has moved. */
    private static Element moved(Element cib, String group, String from, String to) {
        Element status = cib.childOrEmpty("status");
        Element there = resources(status, from);
        Element here = resources(status, to);
        return cib.replacing(status.mapChildren(state -> {
            String name = state.attribute("uname", "");
            Element other = name.equals(from) ? here : name.equals(to) ? there : null;
            return other == null ? state : exchanged(state, other, group);
        }));
    }

    private static Element resources(Element status, String node) {
        return status.children("node_state")
                .filter(s -> s.attribute("uname", "").equals(node))
                .findFirst()
                .orElseThrow()
                .childOrEmpty("lrm")
                .childOrEmpty("lrm_resources");
    }

    private static Element exchanged(Element state, Element other, String group) {
        Element lrm = state.childOrEmpty("lrm");
        Element own = lrm.childOrEmpty("lrm_resources")
                .mapChildren(r -> r.id().startsWith(group)
                        ? other.children("lrm_resource")
                                .filter(o -> o.id().equals(r.id()))
                                .findFirst()
                                .orElseThrow()
                        : r);
        return state.replacing(lrm.replacing(own));
    }

    private Optional<Element> constraint(String id) {
        return cluster.snapshot()
                .cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_location")
                .filter(c -> c.id().equals(id))
                .findFirst();
    }

    @Test
    void leavesNoConstraintBehindWhereTheResourceStaysByItself() {
        cluster.then(
                cib -> cib.toString().contains("cli-prefer-server0") ? moved(cib, "server0", "node1", "node5") : cib);

        assertThat(run("systole", "move", "server0", "node5")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("server0 is on node5.", "It stays there without a constraint");
        assertThat(constraint("cli-prefer-server0")).isEmpty();
    }

    @Test
    void keepsTheConstraintWhereTheResourceWouldGoBack() {
        run("crm_attribute", "-t", "rsc_defaults", "-n", "resource-stickiness", "-v", "0");
        cluster.then(
                cib -> cib.toString().contains("cli-prefer-server0") ? moved(cib, "server0", "node1", "node5") : cib);

        assertThat(run("systole", "move", "server0", "node5")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("it would move to node1, so the constraint is kept");
        assertThat(constraint("cli-prefer-server0")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-clone", "db"})
    void refusesACloneWithSeveralInstances(String id) {
        cluster = FakeCluster.of(FakeCluster.document("/commands/unclean.xml")).planning();

        assertThat(run("systole", "move", id, "node1")).isEqualTo(ExitCode.MULTIPLE);
        assertThat(constraint("cli-prefer-" + id)).isEmpty();
    }

    @Test
    void saysWhatToDoWhenItDoesNotGetThereInTime() {
        assertThat(run("systole", "move", "server0", "node5", "--timeout", "1")).isEqualTo(ExitCode.TIMEOUT);

        assertThat(terminal.err())
                .contains("server0 is not on node5 after 1s", "systole why server0", "systole resource clear server0");
    }

    @Test
    void theValueOfWaitLimitsAMoveThatCannotArrive() {
        assertThat(run("systole", "move", "server0", "node5", "--wait=1")).isEqualTo(ExitCode.TIMEOUT);

        assertThat(terminal.err()).contains("server0 is not on node5 after 1s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby node5", "constraint update home0 score=INFINITY"})
    void saysAtOnceThatTheMoveIsNotPossible(String obstacle) {
        run("systole", "move", "server0", "node5", "--dry-run");
        assertThat(terminal.err()).doesNotContain("cannot move");
        assertThat(run(("systole " + obstacle).split(" "))).as(terminal::err).isEqualTo(ExitCode.OK);

        run("systole", "move", "server0", "node5", "--dry-run");

        assertThat(terminal.err()).contains("server0 cannot move to node5 now", "systole why server0 node5");
    }

    /** With the fail count, the node is banned, and the command must not wait. */
    @ParameterizedTest
    @CsvSource({"0, 1", "INFINITY, 600"})
    @Timeout(60)
    void aMoveToANodeWhereTheResourceFailsIsCancelled(String failCount, String seconds) {
        Element count = Element.of("transient_attributes", "id", "t")
                .and(Element.of("instance_attributes", "id", "i")
                        .and(Element.of("nvpair", "id", "c", "name", "fail-count-server0_fs#start_0")
                                .with("value", failCount)));
        Element failure = Element.of(
                "lrm_rsc_op",
                "id",
                "server0_last_failure_0",
                "operation",
                "start",
                "transition-key",
                "1:5:0:0a0a-0b",
                "call-id",
                "999",
                "rc-code",
                "1",
                "op-status",
                "0",
                "interval",
                "0");
        cluster.then(cib -> cib.replacing(cib.childOrEmpty("status")
                .mapChildren(state -> state.attribute("uname", "").equals("node5")
                        ? state.mapChildren(lrm -> lrm.mapChildren(all -> all.mapChildren(history ->
                                        history.id().startsWith("server0") ? history.and(failure) : history)))
                                .and(count)
                        : state)));

        assertThat(run("systole", "move", "server0", "node5", "--timeout", seconds))
                .isEqualTo(ExitCode.ERROR);
        assertThat(terminal.err()).contains("the move was cancelled");
        assertThat(constraint("cli-prefer-server0")).isEmpty();
    }
}
