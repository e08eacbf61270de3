package org.systole.core.node.crash;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.registry.CallTarget;
import org.systole.core.status.PluginCrash;
import org.systole.core.status.PluginCrash.Evidence;

/** The calls that other nodes have in progress, and what the loss of such a node says about them. Thread-safe. */
final class PeerCalls {
    /** How long before the loss of a node its closed connection counts. */
    static final Duration EXIT_MEMORY = Duration.ofSeconds(15);

    private final Map<NodeId, Received> reports = new HashMap<>();
    private final Map<NodeId, Long> exits = new HashMap<>();
    private Map<NodeId, Incarnation> members = Map.of();

    private record Received(String incarnation, long sequence, CallReport report) {}

    /** Takes a message of {@link CallReporter}, and returns the crashes in it. Messages may overtake each other. */
    synchronized List<PluginCrash> receive(NodeId from, String message) {
        String[] parts = message.split("\n", 3);
        Received received = new Received(parts[0], Long.parseLong(parts[1]), CallReport.parse(parts[2]));
        reports.merge(
                from,
                received,
                (last, next) -> last.incarnation().equals(next.incarnation()) && last.sequence() > next.sequence()
                        ? last
                        : next);
        return received.report().crashes();
    }

    /** Whether the node's latest report lists such a call. That of a node which has crashed stays until it is lost. */
    synchronized boolean isInProgress(NodeId node, CallTarget target) {
        return reports.containsKey(node)
                && reports.get(node).report().calls().stream()
                        .anyMatch(call -> call.type().equals(target.type())
                                && call.operation().equals(target.operation())
                                && call.subject().equals(target.subject()));
    }

    /** The node's kernel has closed the connections of its process. */
    synchronized void exited(NodeId node, long nanos) {
        exits.put(node, nanos);
    }

    /** Returns the calls that the nodes which have left the view had in progress. */
    synchronized List<PluginCrash> viewChanged(Map<NodeId, Incarnation> next, long nanos, long seconds) {
        Map<NodeId, Incarnation> lost = new HashMap<>(members);
        lost.entrySet().removeAll(next.entrySet());
        members = Map.copyOf(next);
        List<PluginCrash> found = new ArrayList<>();
        lost.forEach((node, incarnation) -> {
            Long exit = exits.remove(node);
            Received last = reports.get(node);
            if (last == null || !last.incarnation().equals(incarnation.toString())) {
                return;
            }
            reports.remove(node);
            boolean crashed = (exit != null && nanos - exit < EXIT_MEMORY.toNanos())
                    || (last.report().heapNearlyFull() && lost.size() == 1);
            // Several nodes that fall silent at once indicate a partition.
            if (crashed || lost.size() == 1) {
                Evidence evidence = crashed ? Evidence.CRASH : Evidence.SILENCE;
                last.report().calls().forEach(call -> found.add(call.with(evidence, seconds)));
            }
        });
        return found;
    }
}
