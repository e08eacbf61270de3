package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.command.PendingActions;
import org.systole.core.controller.planning.PlanProgress;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.model.Wait;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.service.NodeTimer;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.transport.Messenger;
import org.systole.policy.Plan;

class PendingActionsQueryTest {
    private static final NodeId SELF = new NodeId("node1");
    private static final NodeId LEADER = new NodeId("node2");
    private static final Plan IDLE = new Plan(List.of(), new TreeMap<>(), List.of(), List.of());

    /** As a coordinator of 0.3.0 does, or one that has just failed. */
    private static final class Failing implements Messenger {
        @Override
        public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
            return CompletableFuture.failedFuture(new IOException("request of unknown kind"));
        }

        @Override
        public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {}
    }

    private static Optional<PendingActions> ask(int level, int votes, Optional<NodeId> leader) {
        ClusterState state =
                ClusterState.empty().withNode(NodeRecord.unseen(SELF).withLevel(level));
        NodeSnapshot seen = new NodeSnapshot(
                SELF,
                state,
                new View(1, new TreeMap<>()),
                new Leadership(1, leader, false),
                leader.isPresent(),
                Optional.empty(),
                List.of(),
                0,
                new Votes(votes, 3));
        OwnChanges own = new OwnChanges(OwnChanges.PATIENCE, NodeTimer.SYSTEM);
        return new PendingActionsQuery(() -> seen, new Dispatch(SELF, null, new Failing()), own, NodeTimer.SYSTEM)
                .ask(Duration.ofMinutes(1))
                .join();
    }

    private static PlanProgress progress(Set<NodeId> leaving, boolean owesNotices) {
        return new PlanProgress(IDLE, 1, new TreeSet<>(leaving), owesNotices, Optional.empty());
    }

    private static NodeSnapshot leading(Optional<PlanProgress> progress) {
        ClusterState state = ClusterState.empty();
        return new NodeSnapshot(
                SELF,
                state,
                new View(1, new TreeMap<>()),
                new Leadership(1, Optional.of(SELF), true),
                true,
                Optional.empty(),
                List.of(),
                0,
                new Votes(1, 1),
                state,
                false,
                true,
                List.of(),
                progress);
    }

    @Test
    void theCoordinatorRespondsAfterTheStepThatBringsItsPlan() {
        AtomicReference<NodeSnapshot> now = new AtomicReference<>(leading(Optional.empty()));
        NodeServices services = new NodeServices(SELF);
        OwnChanges own = new OwnChanges(OwnChanges.PATIENCE, NodeTimer.SYSTEM);
        Dispatch dispatch = new Dispatch(SELF, null, new Failing());
        PendingActionsQuery query = services.add(new PendingActionsQuery(now::get, dispatch, own, NodeTimer.SYSTEM));
        CompletableFuture<Optional<PendingActions>> response = query.ask(Duration.ofMinutes(1));
        services.stepped();
        assertThat(response).isNotDone();

        now.set(leading(Optional.of(progress(Set.of(), false))));
        services.stepped();
        assertThat(response.join().orElseThrow().isEmpty()).isTrue();
    }

    @Test
    void anOlderCoordinatorAndAMinorityCannotTell() {
        assertThat(ask(LogLevel.OLDEST_PEER, 3, Optional.of(LEADER))).isEmpty();
        assertThat(ask(LogLevel.NEWEST, 1, Optional.empty())).isEmpty();
    }

    @Test
    void anElectionAndAMissingResponseArePending() {
        assertThat(ask(LogLevel.NEWEST, 2, Optional.empty()).orElseThrow().isEmpty())
                .isFalse();
        assertThat(ask(LogLevel.NEWEST, 3, Optional.of(LEADER)).orElseThrow().isEmpty())
                .isFalse();
    }

    @Test
    void anEmptyPlanIsNotIdleBeforeAShutdownOrANotification() {
        ClusterState state = ClusterState.empty();

        assertThat(PendingActionsQuery.of(progress(Set.of(SELF), false), state, List.of())
                        .isEmpty())
                .isFalse();
        assertThat(PendingActionsQuery.of(progress(Set.of(), true), state, List.of())
                        .isEmpty())
                .isFalse();
    }

    @Test
    void anAbsentNodeWithoutResourcesIsNotWaitedFor() {
        Wait startup = new Wait(Wait.Kind.STARTUP, List.of("node3"), "initdead", Optional.of(Instant.EPOCH), "");
        PlanProgress idle = progress(Set.of(), false);

        assertThat(PendingActionsQuery.of(idle, ClusterState.empty(), List.of(startup))
                        .isEmpty())
                .isTrue();
    }
}
