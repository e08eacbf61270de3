package org.systole.core.node.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.policy.Action;
import org.systole.policy.Plan;

class StandstillNewsTest {
    private static final NodeId SELF = new NodeId("node2");

    private final List<String> told = new ArrayList<>();
    private final StandstillNews news =
            new StandstillNews((event, to) -> told.add(event.kind().key() + " " + event.title()));

    /** Of five nodes. */
    private static NodeSnapshot seeing(int... nodes) {
        TreeMap<NodeId, Incarnation> view = new TreeMap<>();
        Arrays.stream(nodes).forEach(n -> view.put(new NodeId("node" + n), new Incarnation("uuid-" + n, "boot", 1)));
        return new NodeSnapshot(
                SELF,
                ClusterState.empty(),
                new View(1, view),
                Leadership.NONE,
                nodes.length >= 3,
                Optional.empty(),
                List.of(),
                100,
                new Votes(nodes.length, 5));
    }

    /** As the node does it: once for the change, and again only on request. */
    private void forLong(Runnable look) {
        look.run();
        IntStream.range(0, StandstillNews.LASTING)
                .filter(_ -> news.isCounting())
                .forEach(_ -> look.run());
        assertThat(news.isCounting()).isFalse();
    }

    @Test
    void theFirstOfThoseWhoAreLeftTellsOfQuorumOnce() {
        forLong(() -> news.look(seeing(2)));
        news.look(seeing(1, 2, 3));
        news.look(seeing(2, 3));
        news.look(seeing(1, 2, 3));
        forLong(() -> news.look(seeing(1, 2)));
        assertThat(told).as("at the start, for a moment, and behind node1").isEmpty();

        forLong(() -> news.look(seeing(2, 3)));
        forLong(() -> news.look(seeing(1, 2, 3)));

        assertThat(told).containsExactly("quorum.lost node2 has no quorum", "quorum.gained node2 has quorum again");
    }

    private void plan(String blocked) {
        ResourceId web = new ResourceId("web");
        Action start = new Action.ResourceAction(
                Action.Operation.START, web, web, SELF, Duration.ZERO, Duration.ofSeconds(20));
        news.blocked(seeing(1, 2, 3), List.of(new Plan.Step(0, start, new TreeSet<>(), false, blocked, "")));
    }

    @Test
    void whatStaysBlockedIsToldOnce() {
        plan("no agent");
        forLong(() -> plan(""));
        assertThat(told).isEmpty();

        forLong(() -> plan("no agent"));

        assertThat(told).containsExactly("resource.blocked web is blocked");
    }
}
