package org.systole.itests.chaos;

import java.time.Duration;
import java.util.Optional;

/**
 * One fault. Nodes are numbered from 1.
 *
 * @param peer a node other than {@code node}, for the kinds that involve two
 * @param length empty if it lasts until it is repaired
 */
record Fault(FaultKind kind, int node, int peer, Optional<Duration> length) {
    static int number(String node) {
        return Integer.parseInt(node.substring("node".length()));
    }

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
            case ISOLATE -> touchesNode;
            default -> false;
        };
    }
}
