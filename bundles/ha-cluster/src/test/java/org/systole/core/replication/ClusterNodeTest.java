package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.replication.storage.LogStore;

class ClusterNodeTest {
    @TempDir
    Path base;

    @Test
    void threeNodesAgreeOnEveryEntry() {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startAll();
            List<String> written = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                cluster.write("e" + i);
                written.add("e" + i);
            }
            for (TestCluster.Member member : cluster.members()) {
                await().atMost(Duration.ofSeconds(10))
                        .until(() -> cluster.entriesWithoutRetries(member).size() >= 50);
                assertThat(cluster.entriesWithoutRetries(member)).isEqualTo(written);
                assertThat(member.node.membership().view().members()).hasSize(3);
            }
        }
    }

    @Test
    void aNodeThatIsRefusedForLongTriesMoreSlowly() {
        assertThat(ClusterNode.pauseMillis(0)).isEqualTo(300);
        assertThat(ClusterNode.pauseMillis(3_000)).isEqualTo(300);
        int tries = 0;
        for (long tried = 0; tried < 120_000; tried += ClusterNode.pauseMillis(tried)) {
            tries++;
        }
        assertThat(tries).as("in two minutes").isLessThan(60);
        assertThat(ClusterNode.pauseMillis(3_600_000)).isEqualTo(10_000);
    }
}
