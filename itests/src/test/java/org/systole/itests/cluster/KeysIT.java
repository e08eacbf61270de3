package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.story.StoryCluster;

/** A node with another key than the others stays out, both sides say why, and with the right key it is taken in. */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class KeysIT {
    private static final String STRANGER = "node5";
    private static final Set<String> OTHERS = Set.of("node1", "node2", "node3", "node4");
    private static final String WRONG = "Make authkeys identical on both.";

    @Test
    void aNodeWithAWrongKeyStaysOutUntilItHasTheRightOne() throws IOException, InterruptedException {
        try (StoryCluster cluster = StoryCluster.create("keys", "cib-pvfs2.xml", List.of("initdead 180"))) {
            Path keys = cluster.bed().inside(STRANGER, "/var/lib/systole/authkeys");
            String right = Files.readString(keys);
            Files.writeString(
                    keys, right.replaceAll("(?m)^(\\d+ \\w+) .*$", "$1 0000111122223333444455556666777788889999"));
            assertThat(Files.readString(keys)).isNotEqualTo(right);

            cluster.startAll();

            assertThat(StoryCluster.await(LONG_LIMIT, () -> says(cluster, "node1") && says(cluster, STRANGER)))
                    .as("both sides say why: %s", console(cluster, STRANGER))
                    .isTrue();
            assertThat(StoryCluster.await(LONG_LIMIT, () -> online(cluster).equals(OTHERS)))
                    .as(cluster.status("node1"))
                    .isTrue();
            assertThat(console(cluster, STRANGER)).doesNotContain("\tat ");

            cluster.bed().killJvm(STRANGER);
            Files.writeString(keys, right);
            cluster.bed().startNode(STRANGER);

            assertThat(cluster.awaitAllServed(LONG_LIMIT))
                    .as(cluster.status("node1"))
                    .isTrue();
            assertThat(StoryCluster.await(LONG_LIMIT, () -> online(cluster).contains(STRANGER)))
                    .as(cluster.status("node1"))
                    .isTrue();
            assertThat(cluster.doublings()).isEmpty();
        }
    }

    private static Set<String> online(StoryCluster cluster) {
        return StoryCluster.online(cluster.status("node1"));
    }

    private static boolean says(StoryCluster cluster, String node) {
        return console(cluster, node).lines().anyMatch(line -> line.contains("WARN") && line.contains(WRONG));
    }

    private static String console(StoryCluster cluster, String node) {
        try {
            return Files.readString(
                    cluster.bed().nodeProcess(node).orElseThrow().console());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
