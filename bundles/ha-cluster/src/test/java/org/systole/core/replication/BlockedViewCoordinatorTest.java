package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.replication.storage.LogStore;

/** JGroups installs a view on its coordinator before it sends it, so no installation may wait for the disk. */
@Timeout(180)
class BlockedViewCoordinatorTest {
    /** Less than the time after which a blocked node leaves, which would end the fault. */
    private static final Duration LIMIT = StallMonitor.LEAVE_AFTER.minusSeconds(5);

    @TempDir
    private Path base;

    private final FaultyFiles disk = new FaultyFiles(new Random(1));
    private TestCluster cluster;

    /** The nodes join in order, so the first one coordinates the view and the second one succeeds it. */
    private void start(int faulty) {
        cluster = new TestCluster(base, 5, LogStore.Limits.NORMAL);
        for (int number = 1; number <= 5; number++) {
            cluster.start(number, number == faulty ? disk : FileOperations.REAL);
            awaitViewOf(number);
        }
        cluster.awaitAllAdmitted();
    }

    @AfterEach
    void stop() {
        disk.thaw();
        cluster.close();
    }

    private void awaitViewOf(int size) {
        await().atMost(LIMIT)
                .until(() -> cluster.members().stream()
                        .allMatch(member ->
                                member.node.membership().view().members().size() == size));
    }

    private static CompletableFuture<?> propose(TestCluster.Member member, String entry) {
        return member.node.log().propose(entry.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "2, 1"})
    @Tag("slow")
    void anotherNodeLeavesAndReturnsWhileTheDiskHangs(int faulty, int leaving) {
        start(faulty);
        disk.freeze();
        var _ = propose(cluster.leader(), "blocks the faulty node");
        await().atMost(LIMIT)
                .until(() -> cluster.member(3).node.stalledMembers().contains("n" + faulty));

        cluster.stop(leaving);
        awaitViewOf(4);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(cluster.members())
                        .filteredOn(member -> !member.equals(cluster.member(faulty)))
                        .anySatisfy(member ->
                                assertThat(propose(member, "without it")).succeedsWithin(Duration.ofSeconds(5))));
        cluster.start(leaving);
        awaitViewOf(5);
        assertThat(cluster.member(faulty).blocked)
                .as("the faulty node has not left")
                .isEmpty();

        disk.thaw();
        cluster.write("last");
        await().atMost(LIMIT)
                .until(() -> cluster.members().stream()
                        .allMatch(member -> member.machine.entries().contains("last")));
    }
}
