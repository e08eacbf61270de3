package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailoversTest {
    private final FakeCluster cluster = new FakeCluster().group("web", "node2").group("mail", "node1");
    private final Failovers failovers = new Failovers();

    private void at(double seconds) {
        failovers.see(Reading.of(cluster.snapshot()), Duration.ofMillis(Math.round(1000 * (100 + seconds))));
    }

    /** By phase and cause: how many, and their seconds together. */
    private Map<String, String> timed() {
        Map<String, String> all = new TreeMap<>();
        for (HistogramDataPointSnapshot point : ((HistogramSnapshot) failovers.family()).getDataPoints()) {
            all.put(
                    point.getLabels().get("cause") + " " + point.getLabels().get("phase"),
                    point.getCount() + " in " + point.getSum());
        }
        return all;
    }

    private static Map<String, String> times(String fence, String start, String node, String resource) {
        return Map.of("node fence", fence, "node start", start, "node total", node, "resource total", resource);
    }

    @Test
    void timesTheLossOfANodeByPhase() {
        at(0);
        cluster.node("node2", "unclean");
        at(1);
        assertThat(timed()).isEqualTo(times("0 in 0.0", "0 in 0.0", "0 in 0.0", "0 in 0.0"));
        cluster.node("node2", "down");
        at(3);
        cluster.on("node3", "web-ip");
        at(4);
        cluster.on("node3", "web-fs");
        at(4.5);
        at(9);

        assertThat(timed()).isEqualTo(times("1 in 2.0", "1 in 1.5", "1 in 3.5", "0 in 0.0"));
    }

    @Test
    void timesAFailureUntilItIsMended() {
        at(0);
        cluster.failed("web-fs", true);
        at(1);
        at(2);
        cluster.failed("web-fs", false);
        at(2.5);

        assertThat(timed()).isEqualTo(times("0 in 0.0", "0 in 0.0", "0 in 0.0", "1 in 1.5"));
    }

    @Test
    void theDeathOfTheCoordinatorIsTimedThoughNobodyLeadsForAMoment() {
        at(0);
        cluster.quorate(false);
        at(1);
        cluster.node("node2", "unclean").quorate(true);
        at(2);
        cluster.node("node2", "down").on("node3", "web-ip", "web-fs");
        at(3);

        assertThat(timed()).isEqualTo(times("1 in 1.0", "1 in 0.0", "1 in 1.0", "0 in 0.0"));
    }

    @Test
    void aNodeIsLostOnce() {
        at(0);
        cluster.node("node2", "unclean").on("node3", "web-ip", "web-fs");
        at(1);
        cluster.node("node2", "down");
        at(2);
        at(3);
        cluster.on("node2", "web-fs").node("node2", "down");
        at(4);
        at(5);

        assertThat(timed()).isEqualTo(times("1 in 1.0", "1 in 0.0", "1 in 1.0", "0 in 0.0"));
    }

    @Test
    void aNodeThatRanNothingIsNoFailover() {
        at(0);
        cluster.node("node3", "unclean");
        at(1);
        cluster.node("node3", "down");
        at(2);

        assertThat(timed()).isEqualTo(times("0 in 0.0", "0 in 0.0", "0 in 0.0", "0 in 0.0"));
    }

    @Test
    void aNodeThatIsBackWithQuorumWasNotLost() {
        at(0);
        cluster.quorate(false).node("node2", "unclean");
        at(1);
        cluster.quorate(true).node("node2", "online");
        at(60);

        assertThat(timed()).isEqualTo(times("0 in 0.0", "0 in 0.0", "0 in 0.0", "0 in 0.0"));
    }
}
