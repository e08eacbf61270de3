package org.systole.core.transport;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;

/**
 * Finds networks that deliver heartbeats but no cluster messages, which use another port. Every message is sent over
 * all networks, so what arrives on one must arrive on the others. Times are in milliseconds. Thread-safe.
 */
final class PortTraffic {
    private static final long HEARTBEAT_GAP_MILLIS = 2000;
    private static final long SILENCE_MILLIS = 10_000;

    private final Map<Source, Arrivals> sources = new HashMap<>();

    private record Source(int network, InetAddress address) {}

    private static final class Arrivals {
        private NodeId node;
        private long firstHeartbeat;
        private long lastHeartbeat = Long.MIN_VALUE;
        private long lastMessage = Long.MIN_VALUE;

        boolean isAlive(long now) {
            return lastHeartbeat > now - HEARTBEAT_GAP_MILLIS;
        }
    }

    synchronized void heartbeat(NodeId node, int network, InetAddress address, long now) {
        Arrivals arrivals = sources.computeIfAbsent(new Source(network, address), source -> new Arrivals());
        arrivals.firstHeartbeat = arrivals.isAlive(now) ? arrivals.firstHeartbeat : now;
        arrivals.lastHeartbeat = now;
        arrivals.node = node;
    }

    /** Only addresses with authenticated heartbeats are recorded. */
    synchronized void message(int network, InetAddress address, long now) {
        Arrivals arrivals = sources.get(new Source(network, address));
        if (arrivals != null) {
            arrivals.lastMessage = now;
        }
    }

    /** For each network, the nodes whose messages arrive only on other networks. */
    synchronized SortedMap<Integer, SortedSet<String>> blocked(long now) {
        sources.values().removeIf(arrivals -> !arrivals.isAlive(now));
        Map<NodeId, Long> latest = new HashMap<>();
        sources.values().forEach(arrivals -> latest.merge(arrivals.node, arrivals.lastMessage, Math::max));
        SortedMap<Integer, SortedSet<String>> blocked = new TreeMap<>();
        sources.forEach((source, arrivals) -> {
            if (latest.get(arrivals.node) > Math.max(arrivals.firstHeartbeat, arrivals.lastMessage) + SILENCE_MILLIS) {
                blocked.computeIfAbsent(source.network(), network -> new TreeSet<>())
                        .add(arrivals.node.value());
            }
        });
        return blocked;
    }
}
