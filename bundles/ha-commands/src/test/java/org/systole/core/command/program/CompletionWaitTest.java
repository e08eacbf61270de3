package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.status.PlacementForecast;
import org.systole.policy.Plan;

/** {@code systole drain --wait} on node1, which coordinates. */
class CompletionWaitTest {
    private static final Element HEALTHY = FakeCluster.document("/commands/healthy.xml");

    private static ExitCode drain(FakeCluster cluster, String node) {
        Session.Surroundings surroundings = new Session.Surroundings(
                cluster, entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of("systole", "drain", node, "--wait=1"), new FakeTerminal());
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
        assertThat(drain(FakeCluster.of(PlacementForecast.withNodeDown(HEALTHY, "node1")), "node1"))
                .isEqualTo(ExitCode.OK);
        assertThat(drain(FakeCluster.of(PlacementForecast.withNodeDown(HEALTHY, "node2")), "node2"))
                .isEqualTo(ExitCode.TIMEOUT);
    }

    @Test
    void aDrainOfAllNodesDoesNotSucceedWhileOthersRunResources() {
        assertThat(drain(FakeCluster.of(PlacementForecast.withNodeDown(HEALTHY, "node1")), "--all"))
                .isEqualTo(ExitCode.TIMEOUT);
    }
}
