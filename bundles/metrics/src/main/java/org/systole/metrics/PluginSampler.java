package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.monitoring.Metric;
import org.systole.api.monitoring.MetricSource;
import org.systole.support.DaemonThreads;
import org.systole.support.PeriodicExecutor;

/** Calls one plug-in's {@link MetricSource} on a thread of its own, and keeps the last result. */
final class PluginSampler implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PluginSampler.class);
    private static final int MAX_SERIES = 1000;

    /** A result is served for this many intervals. */
    private static final int LIFETIME = 5;

    private final MetricSource source;
    private final Duration interval;
    private final ScheduledExecutorService thread =
            new PeriodicExecutor(DaemonThreads.factory("systole-plugin-metrics"));
    private volatile Sample last = new Sample(List.of(), System.nanoTime());
    private volatile String reported = "";

    private record Sample(List<MetricSnapshot> families, long nanos) {}

    PluginSampler(MetricSource source, Duration interval) {
        this.source = source;
        this.interval = interval;
    }

    void start() {
        var _ = thread.scheduleWithFixedDelay(this::sample, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("ReferenceEquality") // a plug-in's equals is not called
    boolean samples(MetricSource other) {
        return source == other;
    }

    String className() {
        return source.getClass().getName();
    }

    private void sample() {
        try {
            last = new Sample(familiesOf(List.copyOf(source.metrics())), System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            last = new Sample(List.of(), System.nanoTime());
            report(e.getClass().getName(), e.toString());
        }
    }

    private static List<MetricSnapshot> familiesOf(List<Metric> metrics) {
        if (metrics.size() > MAX_SERIES) {
            throw new IllegalArgumentException("it returned " + metrics.size() + " values; the limit is " + MAX_SERIES);
        }
        List<MetricSnapshot> families = metrics.stream()
                .collect(Collectors.groupingBy(PluginSampler::familyName, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(PluginSampler::familyOf)
                .toList();
        for (Sheet.Format format : Sheet.Format.values()) {
            // Whatever the writer rejects must fail here, and not in a scrape.
            var _ = new Sheet(List::of).plain(format, families);
        }
        return families;
    }

    private static String familyName(Metric metric) {
        return metric.name().replaceFirst("_total$", "");
    }

    private static MetricSnapshot familyOf(List<Metric> series) {
        Metric first = series.get(0);
        List<String> labels = first.labels().keySet().stream().sorted().toList();
        Family family = new Family(familyName(first), first.help(), labels.toArray(String[]::new));
        for (Metric metric : series) {
            if (metric.type() != first.type()
                    || !metric.labels().keySet().equals(first.labels().keySet())) {
                throw new IllegalArgumentException("the values of " + first.name() + " differ in type or label names");
            }
            family.with(
                    metric.value(), labels.stream().map(metric.labels()::get).toArray(String[]::new));
        }
        return first.type() == Metric.Type.COUNTER ? family.counter() : family.gauge();
    }

    /** The last result, or nothing if that is too old. Never waits. */
    List<MetricSnapshot> families() {
        Sample sample = last;
        if (System.nanoTime() - sample.nanos() > interval.multipliedBy(LIFETIME).toNanos()) {
            report("timeout", "the call does not return");
            return List.of();
        }
        return sample.families();
    }

    /** Logs a problem, unless the previous one was of the same kind. */
    void report(String kind, String reason) {
        if (!kind.equals(reported)) {
            reported = kind;
            log.warn("SY-2033 Metrics of the plug-in class {} are left out: {}", className(), reason);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
