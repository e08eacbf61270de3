package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.notify.ClusterEvent;
import org.systole.core.controller.AlertAgentEvents;
import org.systole.core.controller.ClusterEvents;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;

/** In this package, because it drives the state machine with {@link StateBuilder}. */
class AlertAgentEventsTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2").joined("n1").joined("n2");

    private AlertAgentEvents after(Runnable step) {
        ClusterState before = cluster.state();
        step.run();
        return new AlertAgentEvents(before, cluster.state(), new Position(1, 1), Instant.EPOCH);
    }

    private static Map<String, String> only(List<ClusterEvent> events) {
        assertThat(events).hasSize(1);
        return events.get(0).details();
    }

    @Test
    void aNodeIsLostAndBecomesAMember() {
        assertThat(only(after(() -> cluster.lost("n2")).ofCluster()))
                .containsEntry("kind", "node")
                .containsEntry("desc", "lost")
                .containsKey("nodeid");
        cluster.fencing("n2", "n1").fenced("n2", Fencing.Outcome.CONFIRMED);
        assertThat(only(after(() -> cluster.joined("n2", StateBuilder.life("n2", 2, 2)))
                        .ofCluster()))
                .containsEntry("desc", "member");
    }

    @Test
    void fencingIsReportedWhenItEnds() {
        cluster.lost("n2");
        assertThat(after(() -> cluster.fencing("n2", "n1")).ofCluster()).isEmpty();
        assertThat(only(after(() -> cluster.fenced("n2", Fencing.Outcome.FAILED))
                        .ofCluster()))
                .containsEntry("rc", "-201");
        cluster.fencing("n2", "n1");
        assertThat(only(after(() -> cluster.fenced("n2", Fencing.Outcome.CONFIRMED))
                        .ofCluster()))
                .isEqualTo(Map.of(
                        "kind", "fencing",
                        "task", "reboot",
                        "rc", "0",
                        "desc", "Operation reboot of n2 by n1 for tester: OK"));
    }

    @Test
    void aFailedOperationIsReportedOnceAndOnlyForItsNode() {
        assertThat(after(() -> cluster.absent("web", "n1", "n2")).operationsOn(N1))
                .as("probes with the expected result")
                .isEmpty();
        ClusterState before = cluster.state();

        AlertAgentEvents events =
                after(() -> cluster.intent("start", "web", "n1").result("web", "n1", 6));

        assertThat(events.operationsOn(N2)).isEmpty();
        assertThat(only(events.operationsOn(N1)))
                .isEqualTo(Map.of(
                        "kind", "resource",
                        "task", "start",
                        "interval", "0",
                        "rc", "6",
                        "target_rc", "0",
                        "status", "0",
                        "exec_time", "5",
                        "desc", "not configured"));
        assertThat(only(ClusterEvents.between(before, cluster.state(), new Position(1, 1), 0)))
                .as("for notifiers")
                .containsEntry("task", "start")
                .containsEntry("rc", "6");
    }

    private List<ClusterEvent> set(String name, Optional<String> value) {
        return after(() -> cluster.apply(new Entry.SetAttribute(N1, name, value, 100)))
                .attributes();
    }

    @Test
    void changedAttributesAreReportedButNotPrivateOnes() {
        assertThat(only(set("load", Optional.of("3"))))
                .containsEntry("attribute_name", "load")
                .containsEntry("attribute_value", "3");
        assertThat(set("load", Optional.of("3"))).isEmpty();
        assertThat(only(set("load", Optional.empty()))).containsEntry("attribute_value", "");
        assertThat(set(NodeRecord.PRIVATE + "key", Optional.of("x"))).isEmpty();
    }
}
