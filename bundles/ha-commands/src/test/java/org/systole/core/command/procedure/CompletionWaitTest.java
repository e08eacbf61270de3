package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PendingActions;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.model.Stall;
import org.systole.core.status.NodeStates;
import org.systole.policy.Plan;

class CompletionWaitTest {
    private static final Element HEALTHY = FakeCluster.document("/commands/healthy.xml");

    /** On node1, which coordinates. */
    private static ExitCode drain(FakeCluster cluster, String node) {
        return run(cluster, "systole", "drain", node, "--wait=1");
    }

    private static ExitCode run(FakeCluster cluster, String... words) {
        Session.Surroundings surroundings = new Session.Surroundings(
                cluster, entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(words), new FakeTerminal());
    }

    @Test
    void theCoordinatorDecidesWhateverThisNodeWouldPlan() {
        FakeCluster busy = FakeCluster.of(HEALTHY).withPending(PendingActions.waitingFor("the shutdown of node2"));
        FakeCluster idle = FakeCluster.of(NodeStates.withNodeDown(HEALTHY, "node2"))
                .withPending(new PendingActions(new TreeSet<>(), false, ""));

        assertThat(run(busy, "systole", "wait", "--timeout=1")).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run(idle, "systole", "wait", "--timeout=60")).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @CsvSource({"server0, server1_fs, OK", "server1, server1_fs, ERROR", "server0, server0_fs, ERROR"})
    void aChangeDoesNotFailForAnEarlierStallOfAnotherResource(String changed, String stalled, ExitCode expected) {
        FakeCluster cluster = FakeCluster.of(NodeStates.withNodeDown(HEALTHY, "node2"))
                .withPending(new PendingActions(
                        new TreeSet<>(List.of(stalled)), false, "", Optional.of(new Stall("its start is refused", 0))));

        assertThat(run(cluster, "systole", "group", "update", changed, "meta", "priority=7", "--wait"))
                .isEqualTo(expected);
    }

    @Test
    void underAnOlderCoordinatorThisNodePlans() {
        FakeCluster busy = FakeCluster.of(NodeStates.withNodeDown(HEALTHY, "node2"));

        assertThat(run(FakeCluster.of(HEALTHY), "systole", "wait", "--timeout=60"))
                .isEqualTo(ExitCode.OK);
        assertThat(run(busy, "systole", "wait", "--timeout=1")).isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void aDrainIsNotCompleteWhileTheCoordinatorStillPostponesIt() {
        Element request = Element.of("transient_attributes", "id", "t")
                .and(Element.of("instance_attributes", "id", "i")
                        .and(Element.of("nvpair", "id", "s", "name", "shutdown", "value", "100")));
        Element draining = HEALTHY.replacing(
                HEALTHY.childOrEmpty("status").mapChildren(node -> node.id().equals("1") ? node.and(request) : node));
        Plan idle = FakeCluster.of(HEALTHY).planning().snapshot().plan().orElseThrow();

        assertThat(drain(FakeCluster.of(draining).withPlan(idle), "node1")).isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void onlyADrainOfTheLocalNodeEndsBeforeTheResourcesHaveStartedElsewhere() {
        assertThat(drain(FakeCluster.of(NodeStates.withNodeDown(HEALTHY, "node1")), "node1"))
                .isEqualTo(ExitCode.OK);
        assertThat(drain(FakeCluster.of(NodeStates.withNodeDown(HEALTHY, "node2")), "node2"))
                .isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void aDrainOfAllNodesDoesNotSucceedWhileOthersRunResources() {
        assertThat(drain(FakeCluster.of(NodeStates.withNodeDown(HEALTHY, "node1")), "--all"))
                .isEqualTo(ExitCode.TIMEOUT);
    }
}
