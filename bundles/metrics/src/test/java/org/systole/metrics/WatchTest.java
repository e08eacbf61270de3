package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WatchTest {
    private final FakeCluster cluster = new FakeCluster().group("web", "node1");

    private static int groupStatus(Watch watch) {
        return Health.of(watch.reading().orElseThrow(), "web", "").status();
    }

    @Test
    void theStateIsReadOnlyForAClientAndThatClientGetsTheCurrentOne() {
        AtomicInteger reads = new AtomicInteger();
        cluster.duringRead(reads::incrementAndGet);
        try (Watch watch = new Watch(cluster, Clock.systemUTC(), Duration.ofMinutes(1))) {
            watch.refresh();
            assertThat(groupStatus(watch)).isEqualTo(200);

            cluster.on("node2", "web-ip", "web-fs");
            watch.refresh();
            assertThat(groupStatus(watch)).isEqualTo(503);
            assertThat(reads).hasValue(2);
        }
    }

    @Test
    void aReadThatHangsFailsTheHealthChecksButNotTheScrape() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (Watch watch = new Watch(cluster, Clock.systemUTC(), Duration.ofMillis(100))) {
            await().until(() -> watch.refresh().status() == 200);
            cluster.duringRead(release::join);

            assertThat(watch.refresh().status()).isEqualTo(503);
            assertThat(new String(watch.scrape(Sheet.Format.PROMETHEUS, false), StandardCharsets.UTF_8))
                    .contains("ha_cluster_corosync_quorate 1.0")
                    .doesNotContain("systole_state_age_seconds 0.0");

            release.complete(null);
            await().until(() -> watch.refresh().status() == 200);
        }
    }

    @Test
    void aReadThatFailsIsNoCurrentReading() {
        try (Watch watch = new Watch(cluster, Clock.systemUTC())) {
            watch.refresh();
            cluster.duringRead(() -> {
                throw new IllegalArgumentException("broken");
            });

            assertThat(watch.refresh().status()).isEqualTo(503);
        }
    }
}
