package org.systole.core.state;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The time zone in which the cluster reads dates in rules. Each node says its own among its agents, so every
 * coordinator finds the same: the one that most nodes have, of equals the first by name.
 */
public final class ClusterZone {
    private ClusterZone() {}

    /** The zone; empty while no node has said one that is known here. */
    public static Optional<ZoneId> of(ClusterState state) {
        TreeMap<String, Integer> votes = new TreeMap<>();
        state.nodes().values().forEach(n -> n.capabilities().zone().ifPresent(z -> votes.merge(z, 1, Integer::sum)));
        return votes.entrySet().stream()
                .filter(v -> zone(v.getKey()).isPresent())
                .max(Map.Entry.comparingByValue())
                .flatMap(v -> zone(v.getKey()));
    }

    private static Optional<ZoneId> zone(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException e) {
            return Optional.empty(); // a newer list of zones has it, and the others' votes count
        }
    }
}
