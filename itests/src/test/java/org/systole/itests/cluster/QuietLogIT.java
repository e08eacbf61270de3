package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;

/** While all is well nobody is told anything: not by a line in ten minutes, on any node. */
@Tag("cluster")
@Tag("soak")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class QuietLogIT {
    private static final Duration IDLE = Duration.ofMinutes(Long.getLong("quiet.minutes", 10));

    /** Lines of the start that came again are told when their minute is over. */
    private static final Duration SETTLED = Duration.ofSeconds(70);

    private TestCluster cluster;

    @Test
    void anIdleClusterSaysNothing() throws IOException {
        try (TestCluster started = TestCluster.start("quiet-log", ClusterSpec.empty(3))) {
            cluster = started;
            IdleResources.load(cluster, 20);
            await().atMost(Duration.ofMinutes(5))
                    .until(() -> IdleResources.started(cluster, "node1").size() == 20);
            long[] since = {lines().size(), System.nanoTime()};
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(10))
                    .until(() -> {
                        int now = lines().size();
                        if (now != since[0]) {
                            since[0] = now;
                            since[1] = System.nanoTime();
                        }
                        return System.nanoTime() - since[1] > SETTLED.toNanos();
                    });
            List<String> before = lines();
            await().pollInterval(Duration.ofSeconds(5))
                    .during(IDLE)
                    .atMost(IDLE.plusMinutes(1))
                    .untilAsserted(() -> assertThat(lines()).isEqualTo(before));
        }
    }

    private List<String> lines() {
        return cluster.bed().nodes().stream()
                .flatMap(node -> {
                    try {
                        return Files.readAllLines(
                                cluster.bed().nodeProcess(node).orElseThrow().console())
                                .stream();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .toList();
    }
}
