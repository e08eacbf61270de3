package org.systole.itests.chaos;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * One planned fault. Nodes are numbered from 1.
 *
 * @param peer a node other than {@code node}, for the kinds that involve two
 * @param length empty if it lasts until the services have recovered
 */
record Fault(FaultKind kind, int node, int peer, Optional<Duration> length) {
    String nodeName() {
        return "node" + node;
    }

    /** Whether the fault drops all packets from one node to another, at least at times. */
    boolean cuts(int from, int to, int nodes) {
        boolean touchesNode = from == node || to == node;
        boolean touchesPeer = from == peer || to == peer;
        return switch (kind) {
            case LINK, FLAPPING_LINK -> touchesNode && touchesPeer;
            case ONE_WAY_LINK -> from == node && to == peer;
            case BRIDGE -> touchesNode && !touchesPeer;
            case RING -> Math.abs(from - to) != 1 && Math.abs(from - to) != nodes - 1;
            case ISOLATION -> touchesNode;
            default -> false;
        };
    }

    @Override
    public String toString() {
        String where = switch (kind) {
            case RING, DISK_STALL, ESCAPE_SEQUENCE, MISSING_AGENT, PACKET_LOSS -> "";
            case LINK, FLAPPING_LINK, ONE_WAY_LINK, BRIDGE -> " " + nodeName() + "-node" + peer;
            case QUORUM_LOSS -> " from " + nodeName() + " on";
            default -> " " + nodeName();
        };
        return kind.name().toLowerCase(Locale.ROOT)
                + where
                + length.map(time -> " for " + time.toMillis() + " ms").orElse("");
    }
}
