package org.systole.core.membership;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

/**
 * When each node was last heard in its newest incarnations. A node can restart and reboot before the log records that
 * the first of them has ended. Thread-safe.
 */
public final class LastHeard {
    private static final int KEPT_INCARNATIONS = 8;

    /** For each node, in the order in which its incarnations were last reported. */
    private final Map<NodeId, Map<Incarnation, Long>> nodes = new HashMap<>();

    /** Takes a {@link System#nanoTime}; an earlier one than is known changes nothing. */
    public synchronized void heard(NodeId node, Incarnation incarnation, long nanos) {
        Map<Incarnation, Long> times = nodes.computeIfAbsent(node, name -> new LinkedHashMap<>());
        Long known = times.remove(incarnation);
        times.put(incarnation, known == null || nanos - known > 0 ? nanos : known);
        if (times.size() > KEPT_INCARNATIONS) {
            times.remove(times.keySet().iterator().next());
        }
    }

    /** The {@link System#nanoTime}; empty if that incarnation was not heard. */
    public synchronized OptionalLong of(NodeId node, Incarnation incarnation) {
        Long nanos = nodes.getOrDefault(node, Map.of()).get(incarnation);
        return nanos == null ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
}
