package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.replication.TestCluster.Member;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

@Timeout(180)
class SoleVoterEntryTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path base) {
        cluster = new TestCluster(base, 2, LogStore.Limits.NORMAL);
        cluster.startAll();
        cluster.awaitAllAdmitted();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void writeEverywhere(String text) {
        cluster.write(text);
        await().atMost(LIMIT)
                .until(() -> cluster.members().stream()
                        .allMatch(member -> member.machine.entries().contains(text)));
    }

    private long awaitAlone(int number) {
        ClusterNode node = cluster.member(number).node;
        await().atMost(LIMIT)
                .until(() ->
                        node.hasJoined() && node.membership().view().members().size() == 1);
        return node.membership().view().number();
    }

    /** A state in which this process is a member. */
    private static ClusterState serving(Member member, String name) {
        NodeId node = new NodeId(name);
        Incarnation process = member.node.membership().view().members().get(node);
        ClusterState state = ClusterState.empty();
        Element cib = Element.of("cib").and(Element.of("configuration"));
        List<Entry> entries = List.of(
                new Entry.Barrier(1, node, 0),
                new Entry.Seed("cluster", cib, List.of(node), 0),
                new Entry.Joined(1, node, process, 0));
        for (int i = 0; i < entries.size(); i++) {
            state = Applier.apply(state, new Position(1, i + 1), entries.get(i)).state();
        }
        assertThat(state.node(node).isLiving(process)).isTrue();
        return state;
    }

    private Optional<String> takeOver(int number, long view, boolean giveUpPeerLog) {
        return cluster.member(number).node.takeOver(bytes("voters n" + number), view, giveUpPeerLog);
    }

    @Test
    void theSurvivorContinuesAlsoAfterARestartAndThePeerCatchesUp() {
        writeEverywhere("two-node");
        cluster.write("together");
        cluster.stop(1);

        assertThat(takeOver(2, awaitAlone(2), false)).isEmpty();
        cluster.stop(2);
        cluster.start(2);
        cluster.write("alone");
        Member returned = cluster.start(1);
        writeEverywhere("back");
        writeEverywhere("voters n1 n2");

        assertThat(returned.machine.entries()).containsSubsequence("together", "voters n2", "alone", "back");
    }

    @Test
    void needsTwoNodeModeAndAnUnchangedView() {
        cluster.stop(1);
        long earlier = awaitAlone(2);
        assertThat(takeOver(2, earlier, false)).contains("the cluster is not in two-node mode");

        cluster.start(1);
        writeEverywhere("two-node");
        long together = cluster.member(2).node.membership().view().number();
        assertThat(takeOver(2, together, false)).contains("the other node has been reachable meanwhile");
        cluster.stop(1);
        awaitAlone(2);
        assertThat(takeOver(2, earlier, false)).contains("the other node has been reachable meanwhile");
    }

    @Test
    void aVoteIsRemovedOnlyAfterItsRelease() {
        writeEverywhere("two-node");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThatThrownBy(() -> cluster.leader()
                                .node
                                .log()
                                .propose(bytes("voters n1"))
                                .get())
                        .hasMessageContaining("n2 has not released its vote"));

        cluster.write("n2 releases");
        cluster.write("voters n1");
        cluster.stop(2);
        cluster.write("alone");
    }

    @Test
    void aLeaderStepsDownIfTheVoterThatItAddsHasLeft() throws InterruptedException {
        writeEverywhere("two-node");
        cluster.stop(2);
        long view = awaitAlone(1);
        assertThat(takeOver(1, view, false)).isEmpty();
        cluster.write("alone");

        assertThat(cluster.tryWrite("voters n1 n2")).isFalse();

        await().atMost(LIMIT).until(() -> !cluster.member(1).leads());
        assertThat(takeOver(1, view, false)).isEmpty();
        cluster.write("alone again");
    }

    @Test
    void aGivenUpLogWithLaterChangesDoesNotReplaceThatOfTheSurvivor() {
        writeEverywhere("two-node");
        writeEverywhere("together");
        cluster.stop(2);
        assertThat(takeOver(1, awaitAlone(1), false)).isEmpty();
        cluster.write("only on n1");
        cluster.stop(1);
        Member survivor = cluster.start(2);
        assertThat(takeOver(2, awaitAlone(2), true)).isEmpty();
        cluster.write("only on n2");
        survivor.node.applied(serving(survivor, "n2"));

        Member givenUp = cluster.start(1);

        await().atMost(LIMIT).until(() -> !givenUp.failures.isEmpty());
        cluster.stop(1);
        cluster.write("afterwards");
        assertThat(survivor.failures).isEmpty();
        assertThat(survivor.machine.entries()).contains("only on n2").doesNotContain("only on n1");

        Member returned = cluster.start(1);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(returned.machine.entries())
                        .contains("afterwards")
                        .doesNotContain("only on n1"));
    }

    /** These logs have no cluster state, so neither node serves, and their IDs decide. */
    @Test
    void afterTwoConfirmationsOnlyOneLogIsSetAside() throws IOException {
        writeEverywhere("two-node");
        writeEverywhere("together");
        cluster.stop(2);
        assertThat(takeOver(1, awaitAlone(1), true)).isEmpty();
        cluster.write("only on n1");
        cluster.stop(1);
        cluster.start(2);
        assertThat(takeOver(2, awaitAlone(2), true)).isEmpty();
        cluster.write("only on n2");

        cluster.start(1);

        await().atMost(LIMIT).until(() -> cluster.members().stream().anyMatch(member -> !member.failures.isEmpty()));
        int loser = cluster.member(1).failures.isEmpty() ? 2 : 1;
        cluster.stop(loser);
        Member returned = cluster.start(loser);
        writeEverywhere("afterwards");
        assertThat(cluster.members()).allMatch(member -> member.failures.isEmpty());
        assertThat(returned.machine.entries()).contains("only on n" + (3 - loser));

        ListMachine aside = new ListMachine();
        SetAsideLog.unresolved(cluster.settings(new NodeId("n" + loser)).base())
                .get(0)
                .replay(aside, position -> {});
        assertThat(aside.entries()).contains("only on n" + loser);
    }
}
