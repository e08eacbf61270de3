package org.systole.core.controller.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Holds committed operations back for their {@code start-delay}. They wait in the controller and not in the executor,
 * so that a node that loses quorum during the delay does not begin them.
 */
final class StartDelays {
    private final Knowledge known;
    private final SortedMap<IntentId, Waiting> waiting = new TreeMap<>();

    private record Waiting(ResourceRecord.Pending operation, long dueMillis) {}

    StartDelays(Knowledge known) {
        this.known = known;
    }

    /** Starts the delay of an operation, which may be zero. Adding it again does not restart the delay. */
    void add(ResourceRecord.Pending operation) {
        Intent intent = operation.intent();
        long delay = known.state
                .view()
                .primitive(intent.resource())
                .map(p -> p.operation(intent.operation(), Duration.ZERO)
                        .startDelay()
                        .toMillis())
                .orElse(0L);
        waiting.putIfAbsent(operation.id(), new Waiting(operation, known.nowMillis + delay));
    }

    /** Removes and returns the operations whose delay is over. The caller checks that they are still pending. */
    List<ResourceRecord.Pending> takeDue() {
        List<ResourceRecord.Pending> due = new ArrayList<>();
        waiting.values().stream()
                .filter(one -> one.dueMillis() <= known.nowMillis)
                .forEach(one -> due.add(one.operation()));
        due.forEach(operation -> waiting.remove(operation.id()));
        return due;
    }
}
