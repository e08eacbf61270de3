package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchTest {
    private final AtomicLong nanos = new AtomicLong();
    private final FakeCluster cluster = new FakeCluster().group("web", "node1");
    private final Watch watch = new Watch(cluster, Clock.systemUTC(), new Pauses(), nanos::get);

    private void advance(long seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    /** The group moves to another node after a read that took this long. */
    private void slowRead(long seconds) {
        cluster.duringRead(() -> advance(seconds));
        watch.look();
        cluster.duringRead(() -> {});
        cluster.on("node2", "web-ip", "web-fs");
    }

    private int groupStatusAfter(long seconds) {
        advance(seconds);
        watch.look();
        return Health.of(watch.reading().orElseThrow(), "web", "").status();
    }

    @Test
    void theStateIsReadRarelyUntilAClientAsksAndThatClientGetsTheCurrentOne() {
        watch.look();
        assertThat(watch.nextInterval()).hasSeconds(2);
        cluster.on("node2", "web-ip", "web-fs");

        watch.clientAsks();

        assertThat(Health.of(watch.reading().orElseThrow(), "web", "").status()).isEqualTo(503);
        assertThat(watch.nextInterval()).hasMillis(250);
        advance(600);
        assertThat(watch.nextInterval()).hasSeconds(2);
    }

    @Test
    void aSlowReadPostponesTheNextByAtMostFiveSeconds() {
        slowRead(1);

        assertThat(groupStatusAfter(3)).isEqualTo(200);
        assertThat(groupStatusAfter(1)).isEqualTo(503);
    }

    @Test
    void aReadThatBeganBeforeAPauseIsOutdatedAndIsRepeatedAtOnce() {
        slowRead(30);

        assertThat(watch.live().status()).isEqualTo(503);
        assertThat(groupStatusAfter(0)).isEqualTo(503);
        assertThat(watch.live().status()).isEqualTo(200);
    }

    @Test
    void theAgeOfTheStateGrowsWhileReadsArePostponed() {
        slowRead(1);
        advance(3);
        watch.look();

        assertThat(new String(watch.scrape(Sheet.Format.PROMETHEUS, false), StandardCharsets.UTF_8).lines())
                .filteredOn(line -> line.startsWith("systole_state_age_seconds"))
                .containsExactly("systole_state_age_seconds 4.0");
    }
}
