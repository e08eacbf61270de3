package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.replication.TestCluster.Member;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogStore;

@Timeout(180)
class GivenUpLogsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path base;

    @Test
    void theListGrowsAndSurvivesARestart() throws IOException {
        Path log = base.resolve("raft");
        new GivenUpLogs(log, FileOperations.REAL).update(list -> list.withRemovals(List.of("b"), 1));
        new GivenUpLogs(log, FileOperations.REAL).update(list -> list.withClaim("a", new Position(2, 3)));

        GivenUpList read = new GivenUpLogs(log, FileOperations.REAL).list();
        assertThat(read.removes("b")).isTrue();
        assertThat(read.removes("a")).isFalse();
        assertThat(read.claims()).isEqualTo(Map.of("a", new Position(2, 3)));
    }

    @Test
    void nodesThatWereGivenUpStopWhenASurvivorAppearsAndDoNotStartAgain() throws IOException {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startAll();
            cluster.awaitAllAdmitted();
            cluster.stop(2);
            cluster.stop(3);
            cluster.member(1).node.outlive(List.of(new NodeId("n1")));
            cluster.write("voters n1");
            cluster.stop(1);
            List<Member> givenUp = List.of(cluster.start(2), cluster.start(3));
            cluster.write("in the old cluster");

            Member survivor = cluster.start(1);

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(givenUp)
                            .allSatisfy(member -> assertThat(member.failures)
                                    .anyMatch(reason -> reason.contains(" reports that the cluster has continued"))));
            // The second node can learn it from the first.
            assertThat(givenUp.stream().flatMap(member -> member.failures.stream()))
                    .anyMatch(reason -> reason.startsWith("n1 reports"));
            cluster.stop(2);
            cluster.stop(3);
            cluster.write("in the new cluster");
            assertThat(survivor.failures).isEmpty();
            assertThat(survivor.machine.entries()).doesNotContain("in the old cluster");
            cluster.stop(1);
            assertThatThrownBy(() -> cluster.start(2)).hasMessageContaining("has continued without n2");

            Files.move(base.resolve("n2/var/raft"), base.resolve("aside"));
            assertThat(cluster.start(2).failures).isEmpty();
        }
    }
}
