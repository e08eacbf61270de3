package org.systole.core.controller;

import java.time.Duration;
import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.ClusterOptions;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.state.ResourceRecord;

/**
 * How long a node without quorum keeps its resources before {@code no-quorum-policy} applies. Where a takeover needs a
 * confirmed power cut, safety comes from that and not from the stop, so the stop can wait for the network to return.
 */
final class QuorumGrace {
    private final Knowledge known;
    private final UnfencingDevices traits;
    private long quorumLost;

    QuorumGrace(Knowledge known) {
        this.known = known;
        this.traits = new UnfencingDevices(known);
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
        return !needsPowerCut(known.self())
                || known.me().resources().entrySet().stream()
                        .anyMatch(entry -> startsWithoutFencing(entry.getKey(), entry.getValue()));
    }

    /** Whether the configuration lets other nodes take over from this one only after a confirmed power cut. */
    boolean needsPowerCut(NodeId node) {
        ClusterOptions options = known.state.options();
        if (!options.fencingEnabled()
                || !options.startupFencing()
                || options.reliesOnWatchdogs()
                || !known.state.tickets().children().isEmpty()) {
            return false;
        }
        List<FencingTopology.Level> levels = FencingTopology.of(
                        known.fencingDevices(), known.state.fencing().reports())
                .of(node)
                .levels();
        return !levels.isEmpty()
                && levels.stream().allMatch(level -> level.devices().stream().anyMatch(traits::cutsPower));
    }

    /** Whether a worker's resources could start elsewhere while it runs: at another site, or after a fabric fencing. */
    boolean canBeReplacedWhileRunning(NodeId worker) {
        return canBeReplacedWhileRunning(
                FencingTopology.of(known.fencingDevices(), known.state.fencing().reports())
                        .of(worker));
    }

    boolean canBeReplacedWhileRunning(FencingTopology.Levels levels) {
        return !known.state.tickets().children().isEmpty()
                || levels.levels().stream().anyMatch(level -> level.devices().stream()
                        .noneMatch(device -> device.cutsPower(traits.traits(device))));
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
