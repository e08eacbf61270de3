package org.systole.core.controller;

import java.time.Duration;
import java.util.List;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ResourceRecord;

/**
 * How long a node without quorum keeps its resources before {@code no-quorum-policy} applies. Where a takeover needs a
 * confirmed power cut, safety comes from that and not from the stop, so the stop can wait for the network to return.
 */
final class QuorumGrace {
    private final Knowledge known;
    private long quorumLost;

    QuorumGrace(Knowledge known) {
        this.known = known;
    }

    void start() {
        quorumLost = known.nowMillis;
    }

    /** Uses the latest state, because entries can still arrive after quorum was lost. */
    boolean isRunning() {
        return Duration.ofMillis(known.nowMillis - quorumLost)
                                .compareTo(known.layout().quorumGrace())
                        < 0
                && known.logUsable
                && known.me().online()
                && !safetyReliesOnStop();
    }

    private boolean safetyReliesOnStop() {
        return !known.fencingMethods().needsPowerCut(known.self())
                || known.me().resources().entrySet().stream()
                        .anyMatch(entry -> startsWithoutFencing(entry.getKey(), entry.getValue()));
    }

    private boolean startsWithoutFencing(ResourceId instance, ResourceRecord record) {
        if (record.certainlyInactive() || record.isFenceDevice()) {
            return false;
        }
        ResourceId id = new ResourceId(instance.value().replaceFirst(":\\d+$", ""));
        return known.state
                .view()
                .primitive(id)
                .filter(primitive -> List.of("fencing", "unfencing").contains(primitive.requires()))
                .isEmpty();
    }
}
