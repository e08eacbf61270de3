package org.systole.core.controller;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Entry;
import org.systole.core.state.NewResources;

/** Repeats the failed first probes that block new resources, because their cause may be temporary. */
final class FirstProbeRetries {
    private static final long FIRST_DELAY_MILLIS = 5000;
    private static final long LONGEST_DELAY_MILLIS = 60_000;

    private final Knowledge known;
    private NewResources seen;
    private List<Map.Entry<ResourceId, NodeId>> failed = List.of();
    private long delayMillis;
    private long dueMillis;

    FirstProbeRetries(Knowledge known) {
        this.known = known;
    }

    void decide() {
        if (!known.state.newResources().equals(seen)) {
            seen = known.state.newResources();
            List<Map.Entry<ResourceId, NodeId>> current = seen.failures().entrySet().stream()
                    .flatMap(entry -> entry.getValue().keySet().stream().map(node -> Map.entry(entry.getKey(), node)))
                    .toList();
            if (current.size() > failed.size()) {
                schedule(FIRST_DELAY_MILLIS);
            }
            failed = current;
        }
        if (!failed.isEmpty() && known.nowMillis >= dueMillis) {
            schedule(Math.min(2 * delayMillis, LONGEST_DELAY_MILLIS));
            failed.stream()
                    .filter(probe -> known.state.node(probe.getValue()).online()
                            && known.state.node(probe.getValue()).certainlyInactive(probe.getKey()))
                    .forEach(probe -> known.submit(
                            new Entry.CleanUp(probe.getKey(), Optional.of(probe.getValue()), known.at()),
                            answer -> {}));
        }
    }

    private void schedule(long millis) {
        delayMillis = millis;
        dueMillis = known.nowMillis + millis;
    }
}
