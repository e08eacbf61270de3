package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.api.monitoring.Metric;
import org.systole.api.monitoring.MetricSource;

class PluginMetricsTest {
    private static final Metric QUEUE = Metric.gauge("chat_queue", "Waiting messages", 3);

    private final PluginMetrics metrics = new PluginMetrics(Duration.ofMillis(50), Duration.ofMillis(500));
    private final List<MetricSource> added = new ArrayList<>();

    private void add(MetricSource source) {
        added.add(source);
        metrics.addSource(source);
    }

    private String scrape() {
        return new String(
                new Sheet(List::of).plain(Sheet.Format.PROMETHEUS, metrics.families()), StandardCharsets.UTF_8);
    }

    @AfterEach
    void removeAll() {
        added.forEach(metrics::removeSource);
    }

    @Test
    void metricsAreServedWhileTheirSourceIsRegistered() {
        Metric sent = Metric.counter("chat_sent_total", "Two\nlines", 2);
        add(() -> List.of(QUEUE, sent.withLabel("room", "a\"\n"), sent.withLabel("room", "b")));

        await().untilAsserted(() -> assertThat(scrape().lines())
                .contains(
                        "# TYPE chat_queue gauge",
                        "chat_queue 3.0",
                        "# HELP chat_sent_total Two\\nlines",
                        "# TYPE chat_sent_total counter",
                        "chat_sent_total{room=\"a\\\"\\n\"} 2.0",
                        "chat_sent_total{room=\"b\"} 2.0"));
        removeAll();
        assertThat(scrape()).isEmpty();
    }

    @Test
    void aSourceIsCalledOnceForEachScrape() {
        PluginMetrics patient = new PluginMetrics(Duration.ofMinutes(1), Duration.ofMinutes(1));
        AtomicInteger calls = new AtomicInteger();
        MetricSource source = () -> List.of(Metric.gauge("calls", "", calls.incrementAndGet()));
        patient.addSource(source);

        patient.families();
        byte[] second = new Sheet(List::of).plain(Sheet.Format.PROMETHEUS, patient.families());
        patient.removeSource(source);

        assertThat(new String(second, StandardCharsets.UTF_8)).contains("calls 2.0");
    }

    @Test
    void theOlderSourceKeepsAName() {
        add(() -> List.of(QUEUE));
        add(() -> List.of(Metric.counter("chat_queue_total", "", 9), Metric.gauge("other", "", 1)));

        await().untilAsserted(() ->
                assertThat(scrape()).contains("chat_queue 3.0", "other 1.0").doesNotContain("9.0"));
    }

    static Stream<MetricSource> faults() {
        return Stream.of(
                () -> null,
                () -> {
                    throw new NoClassDefFoundError("a/Library");
                },
                () -> {
                    new CountDownLatch(1).await();
                    return List.of(QUEUE);
                },
                () -> List.of(QUEUE, QUEUE.withLabel("room", "a")),
                () -> IntStream.rangeClosed(0, 1000)
                        .mapToObj(i -> QUEUE.withLabel("room", "r" + i))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFaultySourceLosesOnlyItsOwnMetrics(MetricSource fault) {
        AtomicReference<MetricSource> behavior = new AtomicReference<>(() -> List.of(QUEUE));
        add(() -> behavior.get().metrics());
        add(() -> List.of(Metric.gauge("other", "", 1)));
        await().until(() -> scrape().contains("chat_queue"));

        behavior.set(fault);

        await().untilAsserted(() -> assertThat(scrape()).contains("other 1.0").doesNotContain("chat_queue"));
    }
}
