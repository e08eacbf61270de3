package org.systole.core.node.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ExclusiveAccess;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.controller.event.Event.Submission;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.executor.OperationGuard.DeferredException;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.ExclusiveClaims;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;

class ClaimGuardTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final NodeId PEER = new NodeId("n2");
    private static final ResourceId DISK = new ResourceId("disk");
    private static final ResourceId ALIAS = new ResourceId("alias");
    private static final Incarnation INCARNATION = new Incarnation("uuid", "boot", 1);

    private final Agent agent = new Agent();
    private ClusterState state = ClusterState.empty();
    private long index;
    private boolean reachable = true;
    private final ClaimGuard guard = new ClaimGuard(
            SELF,
            () -> state,
            entry -> reachable ? CompletableFuture.completedFuture(apply(entry)) : new CompletableFuture<>());

    private static final class Agent implements ResourceAgent, ExclusiveAccess {
        private final List<String> calls = new ArrayList<>();
        private Checked<String> identity = Checked.of("disk A");

        @Override
        public Checked<String> identify(Request request) {
            calls.add("identify");
            return identity;
        }

        @Override
        public Metadata metadata() {
            return new Metadata("", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            calls.add(request.operation().key());
            return Result.ok();
        }
    }

    private Submission apply(Entry entry) {
        Applier.Applied applied = Applier.apply(state, new Position(1, ++index), entry);
        state = applied.state();
        return new Submission(
                applied.verdict().accepted() ? How.ACCEPTED : How.REFUSED,
                applied.verdict().text());
    }

    private IntentId intend(String operation, ResourceId resource, NodeId node) {
        apply(new Entry.Intents(1, List.of(new Intent(operation, resource, node, INCARNATION, 1000, 0, "", 1)), 1));
        return new IntentId(index, 0);
    }

    private void probe(ResourceId resource, NodeId node, int exitCode) {
        Entry.Result result = new Entry.Result(
                resource,
                "monitor",
                0,
                intend("monitor", resource, node),
                false,
                OperationRecord.Ended.DONE,
                exitCode,
                "",
                "",
                0);
        apply(new Entry.Results(node, INCARNATION, List.of(result), 1));
    }

    private void publishLevel(NodeId node, int level) {
        apply(new Entry.Agents(node, INCARNATION, new TreeSet<>(List.of("ocf:x:Y", LogLevel.WORD + level)), 1));
    }

    @BeforeEach
    void formCluster() throws Xml.Malformed {
        apply(new Entry.Barrier(1, SELF, 1));
        Element cib = Xml.parse("test", """
                <cib><configuration><resources><primitive id='disk' class='ocf' provider='x' type='Y'/>
                <primitive id='alias' class='ocf' provider='x' type='Y'/></resources></configuration></cib>""");
        apply(new Entry.Seed("id", cib, List.of(SELF, PEER), 1));
        for (NodeId node : List.of(SELF, PEER)) {
            apply(new Entry.Joined(1, node, INCARNATION, 1));
            publishLevel(node, LogLevel.NEWEST);
            probe(DISK, node, 7);
            probe(ALIAS, node, 7);
        }
    }

    private Result run(Operation operation) throws InterruptedException, DeferredException {
        Request request = new Request(operation, DISK, SELF, Map.of(), Duration.ofMillis(40), 0, false);
        return guard.run(agent, request, () -> agent.run(request));
    }

    private boolean isClaimed() {
        return ExclusiveClaims.conflict(state, PEER, ALIAS, "disk A").isPresent();
    }

    @Test
    void startsWithAGrantedClaim() throws Exception {
        intend("start", DISK, SELF);
        run(Operation.START);
        assertThat(agent.calls).containsExactly("identify", "start");
        assertThat(isClaimed()).isTrue();
    }

    @Test
    void defersManualAndScheduledStartsWhileAnotherNodeHoldsTheClaim() {
        apply(new Entry.Claim(PEER, INCARNATION, ALIAS, intend("start", ALIAS, PEER), "disk A", 1));
        assertThatThrownBy(() -> run(Operation.START)).hasMessageStartingWith("alias on n2 is using disk A");
        intend("start", DISK, SELF);
        assertThatThrownBy(() -> run(Operation.START)).hasMessageStartingWith("alias on n2 is using disk A");
        assertThat(agent.calls).doesNotContain("start");
    }

    @Test
    void defersAStartWhoseClaimIsNotConfirmed() {
        intend("start", DISK, SELF);
        reachable = false;
        assertThatThrownBy(() -> run(Operation.START)).isInstanceOf(DeferredException.class);
        assertThat(agent.calls).doesNotContain("start");
    }

    @Test
    void restartsWithoutQuorumWhatRanHere() throws Exception {
        probe(DISK, SELF, 0);
        reachable = false;
        assertThat(run(Operation.START).status()).isEqualTo(Status.OK);
    }

    @Test
    void failsAStartWhoseDiskCannotBeIdentified() throws Exception {
        agent.identity = Checked.refused(Status.GENERIC_ERROR, "unreadable");
        assertThat(run(Operation.START).reason()).isEqualTo("unreadable");
        assertThat(agent.calls).doesNotContain("start");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk A", ""})
    void identifiesARunningResourceWithoutAClaimOnce(String identity) throws Exception {
        agent.identity = Checked.of(identity);
        probe(DISK, SELF, 0);
        run(Operation.MONITOR);
        run(Operation.MONITOR);
        assertThat(agent.calls).containsExactly("monitor", "identify", "monitor");
        assertThat(isClaimed()).isEqualTo(!identity.isEmpty());
    }
}
