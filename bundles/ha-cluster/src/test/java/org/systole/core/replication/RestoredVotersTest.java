package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.replication.TestCluster.Member;
import org.systole.core.replication.storage.LogStore;

@Timeout(180)
class RestoredVotersTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    private Path base;

    private TestCluster cluster;

    @BeforeEach
    void start() {
        cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL);
        cluster.startAll();
        cluster.awaitAllAdmitted();
        cluster.write("first");
        awaitOnAll("first");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void awaitView(int size) {
        await().atMost(LIMIT)
                .until(() -> cluster.members().stream()
                        .allMatch(member ->
                                member.node.membership().view().members().size() == size));
    }

    private void awaitOnAll(String entry) {
        await().atMost(LIMIT)
                .until(() -> cluster.members().stream()
                        .allMatch(member -> member.machine.entries().contains(entry)));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    /** An incarnation that is later than any that the node will have in this test. */
    private Optional<Incarnation> later(NodeId node) {
        try {
            return Optional.of(new Incarnation(
                    Files.readString(base.resolve(node + "/var/node-uuid")).strip(), "boot", 9));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredLogDoesNotHelpToOutvoteAnAcknowledgedEntry(boolean restoredNodeCountsTheVotes) throws IOException {
        cluster.stop(2);
        copy(base.resolve("n2"), base.resolve("backup"));
        cluster.start(2);
        cluster.stop(3);
        cluster.write("acknowledged by n1 and n2");
        cluster.stop(1);
        cluster.stop(2);
        Files.move(base.resolve("n2"), base.resolve("lost"));
        Files.move(base.resolve("backup"), base.resolve("n2"));

        for (int number : restoredNodeCountsTheVotes ? List.of(2, 3) : List.of(3, 2)) {
            cluster.startWith(node -> number == 3 && node.value().equals("n2") ? later(node) : Optional.empty());
            Member member = cluster.start(number);
            await().atMost(LIMIT).until(member.node::hasJoined);
        }
        awaitView(2);
        await().during(Duration.ofSeconds(3))
                .atMost(LIMIT)
                .until(() -> cluster.members().stream().noneMatch(Member::leads));
        assertThat(cluster.member(3).node.restoredMembers()).containsExactly("n2");

        cluster.start(1);
        cluster.write("last");
        awaitOnAll("acknowledged by n1 and n2");
    }

    @Test
    void restoredLogsVoteIfAllNodesArePresent() {
        List.of(1, 2, 3).forEach(cluster::stop);
        cluster.startWith(this::later);

        cluster.startAll();

        cluster.write("last");
        awaitOnAll("last");
    }
}
