package org.systole.core.command;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.systole.api.model.NodeId;

/** Every change that somebody asked for, at whichever node. Thread-safe. */
public interface AuditTrail {
    /** Nothing is kept: no node runs. */
    AuditTrail NONE = new AuditTrail() {
        @Override
        public void keep(Change change) {
            // whoever asked wrote it down for himself
        }

        @Override
        public List<Kept> all() {
            return List.of();
        }
    };

    /** Takes in what was asked for at this node; returns at once, and nobody waits until others know it. */
    void keep(Change change);

    /** What this node knows, oldest first. */
    List<Kept> all();

    /**
     * A change asked for, with secrets masked.
     *
     * @param way by which way: socket, web, jmx
     * @param from the address it came from; empty for the node itself
     * @param what the command line
     * @param outcome what came of it
     */
    record Change(Instant at, String user, String way, String from, String what, String outcome) {
        public Change {
            Objects.requireNonNull(at);
            Objects.requireNonNull(outcome);
        }
    }

    /** A change, and the node that was asked for it. */
    record Kept(NodeId node, Change change) {}
}
