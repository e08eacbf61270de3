package org.systole.core.membership;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

/** When each node was last heard in its two newest incarnations, as it can return before it is missed. Thread-safe. */
public final class LastHeard {
    private final Map<NodeId, Heard> nodes = new ConcurrentHashMap<>();

    /** {@code previous} is null for the first incarnation that was heard. */
    private record Heard(Incarnation incarnation, long nanos, Heard previous) {}

    /** Takes a {@link System#nanoTime}; an earlier one than is known changes nothing. */
    public void heard(NodeId node, Incarnation incarnation, long nanos) {
        nodes.compute(node, (name, known) -> {
            if (known == null) {
                return new Heard(incarnation, nanos, null);
            }
            if (known.incarnation().equals(incarnation)) {
                return nanos - known.nanos() > 0 ? new Heard(incarnation, nanos, known.previous()) : known;
            }
            return new Heard(incarnation, nanos, new Heard(known.incarnation(), known.nanos(), null));
        });
    }

    /** The {@link System#nanoTime}; empty if that incarnation was not heard. */
    public OptionalLong of(NodeId node, Incarnation incarnation) {
        for (Heard known = nodes.get(node); known != null; known = known.previous()) {
            if (known.incarnation().equals(incarnation)) {
                return OptionalLong.of(known.nanos());
            }
        }
        return OptionalLong.empty();
    }
}
