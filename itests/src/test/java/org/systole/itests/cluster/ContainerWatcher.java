package org.systole.itests.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.systole.api.linux.KernelFile;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable;
import org.systole.testbed.Bed;

/** Watches the host's process table for the web servers of a test bed's containers, which use their node's network. */
final class ContainerWatcher implements AutoCloseable {
    private static final long PERIOD_MILLIS = 20;

    private final Bed bed;
    private final ProcessTable table = ProcessTable.local();
    private final Set<List<Instance>> overlaps = ConcurrentHashMap.newKeySet();
    private final Set<Instance> seen = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sampling;

    /** One container, identified by its first process. */
    record Instance(String node, ProcessId process) {}

    ContainerWatcher(Bed bed) {
        this.bed = bed;
        sampling = timer.scheduleWithFixedDelay(this::sample, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void sample() {
        List<Instance> found = running();
        seen.addAll(found);
        // A move during one pass over the table is no overlap.
        if (found.size() > 1 && found.stream().allMatch(instance -> table.lives(instance.process()))) {
            overlaps.add(found);
        }
    }

    List<Instance> running() {
        Map<String, String> nodeByNetwork = new TreeMap<>();
        for (String node : bed.nodes()) {
            bed.pid1(node).ifPresent(pid -> table.link(pid, "ns/net").ifPresent(net -> nodeByNetwork.put(net, node)));
        }
        return table.pids().stream()
                .filter(this::isServer)
                .flatMap(pid -> instance(pid, nodeByNetwork).stream())
                .toList();
    }

    /** The server forks for each request, so only process 1 of a container counts. */
    private boolean isServer(long pid) {
        return KernelFile.text(Path.of("/proc/" + pid + "/comm")).orElse("").equals("busybox\n")
                && table.text(pid, "status").orElse("").lines().anyMatch(line -> line.matches("NSpid:.*\t1"));
    }

    private Optional<Instance> instance(long pid, Map<String, String> nodeByNetwork) {
        return table.link(pid, "ns/net")
                .map(nodeByNetwork::get)
                .flatMap(node -> table.stat(pid).map(stat -> new Instance(node, stat.id())));
    }

    /** The containers that ran at the same time. */
    Set<List<Instance>> overlaps() {
        if (sampling.isDone()) {
            throw new IllegalStateException("the watcher has stopped sampling");
        }
        return overlaps;
    }

    /** Every container that has run. */
    Set<Instance> seen() {
        return seen;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
