package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.monitoring.Metric;
import org.systole.api.monitoring.MetricSource;
import org.systole.support.DaemonThreads;

/** Calls one plug-in's {@link MetricSource} for a scrape, on a thread of its own. */
final class PluginSampler implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PluginSampler.class);
    private static final int MAX_SERIES = 1000;

    /** After this time, a call that has not returned counts as hanging. */
    private final Duration limit;

    private final MetricSource source;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(DaemonThreads.factory("systole-plugin-metrics"));

    private volatile List<MetricSnapshot> last = List.of();
    private volatile String reported = "";

    // Guarded by this.
    private Call call = new Call(CompletableFuture.completedFuture(null), 0);

    /** A call of the source, and when it began. */
    record Call(Future<?> end, long nanos) {}

    PluginSampler(MetricSource source, Duration limit) {
        this.source = source;
        this.limit = limit;
    }

    /** Begins a call, or returns the one in progress. */
    synchronized Call call() {
        if (call.end().isDone() && !thread.isShutdown()) {
            call = new Call(thread.submit(this::sample), System.nanoTime());
        }
        return call;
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
            last = familiesOf(List.copyOf(source.metrics()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            last = List.of();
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

    /** The result of the call. That of the previous one stands in for a slow call, until this one counts as hanging. */
    List<MetricSnapshot> families(Call awaited, Duration patience) {
        try {
            awaited.end().get(awaited.nanos() + patience.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            report(e.getCause().getClass().getName(), e.getCause().toString());
            last = List.of();
        } catch (TimeoutException e) {
            if (System.nanoTime() - awaited.nanos() > limit.toNanos()) {
                report("timeout", "the call does not return");
                return List.of();
            }
        }
        return last;
    }

    /** Logs a problem, unless the previous one was of the same kind. */
    void report(String kind, String reason) {
        if (!kind.equals(reported)) {
            reported = kind;
            log.warn("SY-2033 Metrics of the plug-in class {} are left out: {}", className(), reason);
        }
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
    }
}
