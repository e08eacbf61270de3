package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.membership.OlderPeers;
import org.systole.core.membership.Passport;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

/** A node with the right key and a name of the list, whose log is another cluster's or whose version is too old. */
@Timeout(120)
class StrangersTest {
    @TempDir
    Path base;

    /** It has entered while the others had not yet replayed their logs, and may lead the view and the log. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aMemberWhoseVersionIsTooOldIsExpelled(int old) {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            List<TestCluster.Member> current = new ArrayList<>();
            for (int number = 1; number <= 3; number++) {
                cluster.startWith(new Passport("ours", number == old ? 6 : 7, 6));
                current.add(cluster.start(number));
            }
            TestCluster.Member outdated = current.remove(old - 1);
            cluster.write("before");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> outdated.machine.entries().contains("before"));

            current.forEach(member -> member.node.show(() -> new Passport("ours", 7, 7)));

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> current.stream()
                            .allMatch(member ->
                                    member.node.membership().view().members().size() == 2));
            cluster.write("after");
            assertThat(outdated.machine.entries()).doesNotContain("after");
        }
    }

    /** The two upgraded nodes are a majority, and would take the third for lost. */
    @Test
    void upgradedNodesStayOutUntilAVersionBefore030HasStopped() {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startWith(new Passport("ours", 7, 7));
            cluster.start(3).node.show(() -> new Passport("ours", 5, 1));
            cluster.startWith(new Passport("ours", 7, 6));
            List<ClusterNode> upgraded = List.of(cluster.start(1).node, cluster.start(2).node);

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(upgraded)
                            .allSatisfy(node ->
                                    assertThat(node.olderPeers().refusal()).contains("n3 " + OlderPeers.REFUSAL)));
            assertThat(upgraded).noneMatch(ClusterNode::hasJoined);

            cluster.stop(3);
            await().atMost(Duration.ofSeconds(30)).until(() -> upgraded.stream().allMatch(ClusterNode::hasJoined));
            cluster.write("after");
            assertThat(upgraded).allMatch(node -> node.olderPeers().refusal().isEmpty());
        }
    }

    @Test
    void aNodeWhoseLogIsBelowLevel6StaysOutUntilVersion030HasStopped() {
        Entry seed = new Entry.Seed("ours", Element.of("cib"), List.of(new NodeId("n1")), 1, LogLevel.FIRST);
        ClusterState legacy =
                Applier.apply(ClusterState.empty(), new Position(1, 1), seed).state();
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startWith(new Passport("ours", 7, 7));
            cluster.start(3).node.show(() -> new Passport("ours", 6, 1));
            cluster.startWith(Passport.of(legacy));
            ClusterNode upgraded = cluster.start(1).node;
            upgraded.applied(legacy);

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(upgraded.olderPeers().refusal())
                            .hasValueSatisfying(text -> assertThat(text).startsWith("n3 runs 0.3.0")));
            assertThat(upgraded.hasJoined()).isFalse();

            cluster.stop(3);
            await().atMost(Duration.ofSeconds(30)).until(upgraded::hasJoined);
        }
    }

    @Test
    void itStaysAloneUntilItsLogIsMovedAway() throws IOException {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startWith(new Passport("ours", 7, 7));
            cluster.start(1);
            cluster.start(2);
            cluster.write("ours");

            cluster.startWith(new Passport("theirs", 7, 7));
            TestCluster.Member stranger = cluster.start(3);
            await().during(Duration.ofSeconds(4))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> stranger.node.membership().view().members().size() == 1);
            assertThat(stranger.machine.entries()).isEmpty();

            cluster.stop(3);
            Files.move(base.resolve("n3/var/raft"), base.resolve("aside"));
            cluster.startWith(new Passport("", 7, 7));
            TestCluster.Member emptied = cluster.start(3);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> emptied.machine.entries().contains("ours"));
        }
    }
}
