package org.systole.core.transport;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.systole.api.model.NodeId;

/**
 * The addresses of the other nodes on each network, as their heartbeats show them. JGroups knows a node by one primary
 * address: that on the first network which the node had when it started. Thread-safe.
 */
final class PeerAddresses {
    private final Map<NodeId, InetAddress> primaries = new HashMap<>();
    private final Map<InetAddress, Map<Integer, InetAddress>> byPrimary = new HashMap<>();

    /** Returns whether the primary address is new. */
    synchronized boolean heard(NodeId node, InetAddress primary, int network, InetAddress source) {
        InetAddress previous = primaries.put(node, primary);
        byPrimary.computeIfAbsent(primary, address -> new HashMap<>()).put(network, source);
        if (primary.equals(previous)) {
            return false;
        }
        byPrimary.keySet().retainAll(primaries.values());
        return true;
    }

    /** Without heartbeats, a primary address is assumed to be on the first network. */
    synchronized Optional<InetAddress> on(int network, InetAddress primary) {
        Map<Integer, InetAddress> known = byPrimary.getOrDefault(primary, Map.of());
        return network == 0 && !known.containsKey(0) && !known.containsValue(primary)
                ? Optional.of(primary)
                : Optional.ofNullable(known.get(network));
    }

    synchronized List<InetAddress> all(int network) {
        return byPrimary.values().stream()
                .map(known -> known.get(network))
                .filter(Objects::nonNull)
                .toList();
    }
}
