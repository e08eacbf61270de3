package org.systole.core.controller;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Entry;
import org.systole.core.state.ResourceRecord;

/**
 * Ends the wait of resources for a node that was shut down too long ago (Pacemaker Explained, Cluster Options,
 * shutdown-lock-limit).
 */
final class LockLimit {
    private final Knowledge known;
    private final SortedSet<String> underWay = new TreeSet<>();

    LockLimit(Knowledge known) {
        this.known = known;
    }

    /** Another leader may have acted since. */
    void forget() {
        underWay.clear();
    }

    void decide() {
        Duration limit = known.state.options().truth("shutdown-lock", false)
                ? known.state.options().duration("shutdown-lock-limit")
                : Duration.ZERO;
        if (limit.isZero()) {
            return;
        }
        long over = known.at() - limit.toSeconds();
        known.state.nodes().values().forEach(node -> node.resources().forEach((resource, record) -> {
            if (record.lockedSince() > 0 && record.lockedSince() <= over) {
                end(node.node(), resource, record);
            }
        }));
    }

    private void end(NodeId node, ResourceId resource, ResourceRecord record) {
        String one = node + " " + resource;
        if (record.pending().isEmpty() && underWay.add(one)) {
            known.info("SY-1016 " + resource + " no longer waits for " + node + ": shutdown-lock-limit has expired");
            known.submit(new Entry.CleanUp(resource, Optional.of(node), known.at()), s -> underWay.remove(one));
        }
    }
}
