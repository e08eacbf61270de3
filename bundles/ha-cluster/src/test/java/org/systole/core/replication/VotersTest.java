package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.replication.storage.LogStore;
import org.systole.core.replication.storage.Newcomer;

/** Nodes that come and go while the log is written. */
@Timeout(180)
class VotersTest {
    @TempDir
    Path base;

    private static void awaitEntry(TestCluster.Member member, String text) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> member.machine.entries().contains(text));
    }

    private static void propose(TestCluster cluster, String text) throws Exception {
        cluster.leader()
                .node
                .log()
                .propose(text.getBytes(StandardCharsets.UTF_8))
                .get(20, TimeUnit.SECONDS);
    }

    @Test
    void aNodeComesAndAnotherGoes() throws Exception {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startAll();
            cluster.write("voters n1 n2 n3");
            TestCluster.Member fourth = cluster.join(4);
            cluster.write("while it joins");
            awaitEntry(fourth, "while it joins");
            cluster.write("voters n1 n2 n3 n4");
            cluster.write("four");

            cluster.stop(1);
            cluster.write("three of four");
            awaitEntry(fourth, "three of four");
            cluster.write("voters n2 n3 n4");
            cluster.stop(2);
            cluster.write("two of three");

            cluster.stop(3);
            cluster.stop(4);
            cluster.start(1); // does not know yet that it has no vote any more
            cluster.start(4);
            cluster.start(2);
            cluster.write("after all were away");
            for (TestCluster.Member member : cluster.members()) {
                awaitEntry(member, "after all were away");
                assertThat(cluster.entriesWithoutRetries(member))
                        .contains("two of three")
                        .doesNotHaveDuplicates();
            }
            cluster.stop(2);
            assertThat(cluster.tryWrite("one voter and one that is none")).isFalse();
            assertThat(Newcomer.mark(base.resolve("n4"))).doesNotExist();
        }
    }

    @Test
    void whoIsToCountHasToBeThere() throws Exception {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startAll();
            cluster.write("voters n1 n2 n3");
            assertThatThrownBy(() -> propose(cluster, "voters n1 n2 n3 n4"))
                    .hasRootCauseInstanceOf(ReplicatedLog.NotAccepted.class)
                    .hasMessageContaining("the Raft log on n4 is not admitted yet");
            assertThatThrownBy(() -> propose(cluster, "voters n3"))
                    .hasMessageContaining("voters can only be added or removed one at a time");
            cluster.write("goes on");
        }
    }

    @Test
    void emptyLogsOfNodesThatJoinFoundNoCluster() throws IOException {
        try (TestCluster cluster = new TestCluster(base, 0, LogStore.Limits.NORMAL)) {
            for (int number = 1; number <= 3; number++) {
                cluster.join(number);
            }
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> cluster.members().stream()
                            .allMatch(member ->
                                    member.node.membership().view().members().size() == 3));
            await().during(Duration.ofSeconds(6))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> cluster.members().stream().noneMatch(TestCluster.Member::leads));
            assertThat(Files.exists(Newcomer.mark(base.resolve("n1")))).isTrue();
        }
    }

    private static void outlive(TestCluster cluster, String... names) throws IOException {
        for (TestCluster.Member member : cluster.members()) {
            member.node.outlive(Stream.of(names).map(NodeId::new).toList());
        }
    }

    @Test
    void whatIsLeftOfALostMajorityGoesOnWhenItIsTold() throws Exception {
        try (TestCluster cluster = new TestCluster(base, 5, LogStore.Limits.NORMAL)) {
            cluster.startAll();
            cluster.write("all are here");
            for (int lost = 3; lost <= 5; lost++) {
                cluster.stop(lost);
            }
            assertThat(cluster.tryWrite("two of five")).isFalse();
            outlive(cluster, "n1", "n2");
            cluster.write("two that are left");
            cluster.stop(1);
            cluster.start(1);
            cluster.write("what was said outlives a restart");
            cluster.write("voters n1 n2");
            cluster.write("voters n1");
            cluster.stop(2);
            cluster.write("the next list counts again");
            assertThat(cluster.entriesWithoutRetries(cluster.member(1)))
                    .contains("all are here", "two that are left")
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void whoWasLeftAloneCanBeToldAfterTheListHadChanged() throws Exception {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startAll();
            cluster.write("voters n1 n2 n3");
            cluster.stop(2);
            cluster.stop(3);
            outlive(cluster, "n1");
            cluster.write("alone");
            cluster.write("voters n1");
            cluster.write("alone by the log");
        }
    }
}
