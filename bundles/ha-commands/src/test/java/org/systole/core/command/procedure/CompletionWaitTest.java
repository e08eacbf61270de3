package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.model.Leadership;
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

    /** What a worker sees, with the plan for that document. */
    private static Snapshot onWorker(Element planned) {
        Element configuration = HEALTHY.childOrEmpty("configuration");
        Element connection =
                Element.of("primitive", "id", "w1", "class", "ocf", "provider", "pacemaker", "type", "remote");
        Snapshot coordinator = FakeCluster.of(planned).planning().snapshot();
        return new Snapshot(
                new NodeId("w1"),
                HEALTHY.replacing(configuration.replacing(
                        configuration.childOrEmpty("resources").and(connection))),
                new Leadership(7, Optional.of(coordinator.self()), false),
                true,
                coordinator.present(),
                coordinator.plan(),
                new TreeMap<>(),
                List.of(),
                List.of());
    }

    @Test
    void aWorkerThatIsBehindDoesNotCountAsIdle() {
        FakeCluster cluster = FakeCluster.of(HEALTHY).with(onWorker(HEALTHY)).catchingUp(new CompletableFuture<>());
        assertThat(run(cluster, "systole", "wait", "--timeout=2")).isEqualTo(ExitCode.TIMEOUT);
    }

    /** It is false under a coordinator of an earlier version. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWorkerWaitsOnlyWhileActionsArePending(boolean caughtUp) {
        FakeCluster cluster = FakeCluster.of(HEALTHY).catchingUp(CompletableFuture.completedFuture(caughtUp));
        assertThat(run(cluster.with(onWorker(HEALTHY)), "systole", "wait", "--timeout=5"))
                .isEqualTo(ExitCode.OK);
        Snapshot busy = onWorker(NodeStates.withNodeDown(HEALTHY, "node2"));
        assertThat(run(cluster.with(busy), "systole", "wait", "--timeout=1")).isEqualTo(ExitCode.TIMEOUT);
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
