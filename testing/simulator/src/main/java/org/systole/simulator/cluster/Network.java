package org.systole.simulator.cluster;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

/**
 * Partitions, and the voters' views that the membership protocol derives from them. A member whose connections close
 * leaves the views at once, and one that falls silent after {@code deadtime}.
 */
public final class Network {
    private final SimulatedCluster cluster;

    /** For each process, since when it has not heard members of its view. */
    private final SortedMap<NodeId, SortedMap<NodeId, Long>> silentSince = new TreeMap<>();

    Network(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Whether both machines have power and a path between them. */
    public boolean isLinked(NodeId a, NodeId b) {
        return cluster.machine(a).isLinkedTo(cluster.machine(b));
    }

    /** Whether both processes respond, and hear each other. */
    public boolean reaches(NodeId a, NodeId b) {
        return isLinked(a, b) && responds(a) && responds(b);
    }

    private boolean responds(NodeId node) {
        return cluster.process(node).filter(process -> !process.isPaused()).isPresent();
    }

    public void move(NodeId node, int partition, boolean carrier) {
        Machine machine = cluster.machine(node);
        machine.carrier = carrier;
        if (machine.partition != partition) {
            machine.partition = partition;
            cluster.record(Observation.Kind.UNREACHABLE, node, "", "is in partition " + partition);
            changed();
        }
    }

    void processEnded(NodeProcess ended) {
        silentSince.remove(ended.node());
        for (NodeProcess other : voters()) {
            if (isLinked(ended.node(), other.node())) {
                silence(other).put(ended.node(), cluster.agenda.now() - other.deadtimeMillis());
            }
        }
        changed();
    }

    private SortedMap<NodeId, Long> silence(NodeProcess process) {
        return silentSince.computeIfAbsent(process.node(), node -> new TreeMap<>());
    }

    /** Call it when a process has started, ended, paused or resumed, or a link has changed. */
    public void changed() {
        awaitLeases();
        for (NodeProcess process : voters()) {
            long deadtime = process.deadtimeMillis();
            noteSilence(process);
            cluster.busyWithin(30, 600, () -> updateView(process));
            if (!silence(process).isEmpty()) {
                cluster.busyWithin(deadtime, deadtime + 200, () -> awaitSilence(process));
            }
        }
    }

    /** A shorter timeout also applies to a silence that has already begun. */
    void timingsChanged(NodeProcess process) {
        if (!silentSince.getOrDefault(process.node(), new TreeMap<>()).isEmpty()) {
            cluster.busyWithin(500, 700, () -> awaitSilence(process));
        }
    }

    /** The timeout may have grown since the silence began. */
    private void awaitSilence(NodeProcess process) {
        updateView(process);
        if (process.isAlive() && !process.isPaused() && !silence(process).isEmpty()) {
            cluster.busyWithin(500, 700, () -> awaitSilence(process));
        }
    }

    private List<NodeProcess> voters() {
        return cluster.processes().stream()
                .filter(process -> process.voter().isPresent())
                .toList();
    }

    /** The cluster is not at rest while a worker's lease runs out. */
    private void awaitLeases() {
        if (cluster.nodes().stream()
                .filter(cluster::isWorker)
                .anyMatch(worker -> cluster.voters().stream().anyMatch(voter -> !reaches(worker, voter)))) {
            long deadtime = cluster.processes().stream()
                    .mapToLong(NodeProcess::deadtimeMillis)
                    .max()
                    .orElse(0);
            cluster.busyWithin(deadtime, deadtime, () -> {});
        }
    }

    private void noteSilence(NodeProcess process) {
        SortedMap<NodeId, Long> silent = silence(process);
        Set<NodeId> members = process.voter().orElseThrow().view().members().keySet();
        silent.keySet().removeIf(member -> !members.contains(member) || reaches(process.node(), member));
        members.stream()
                .filter(member -> !reaches(process.node(), member))
                .forEach(member -> silent.putIfAbsent(member, cluster.agenda.now()));
    }

    private void updateView(NodeProcess process) {
        if (!process.isAlive() || process.isPaused()) {
            return;
        }
        noteSilence(process);
        SortedMap<NodeId, Long> silent = silence(process);
        SortedMap<NodeId, Incarnation> old =
                process.voter().orElseThrow().view().members();
        silent.values().removeIf(since -> cluster.agenda.now() - since >= process.deadtimeMillis());
        TreeMap<NodeId, Incarnation> members = new TreeMap<>(old);
        members.keySet().retainAll(silent.keySet());
        voters().stream()
                .filter(other ->
                        reaches(process.node(), other.node()) && cluster.nodes().contains(other.node()))
                .forEach(other -> members.put(other.node(), other.incarnation()));
        boolean differs = !members.equals(old);
        if (differs) {
            process.voter().orElseThrow().votersChanged(members);
        }
        if (differs || silentSince.values().stream().allMatch(Map::isEmpty)) {
            cluster.log.connectivityChanged();
        }
    }

    /** Silence counts only while a process runs, as in JGroups, which counts the rounds of its timer. */
    void resumed(NodeProcess process, long pausedMillis) {
        silence(process).replaceAll((_, since) -> Math.min(cluster.agenda.now(), since + pausedMillis));
        changed();
    }
}
