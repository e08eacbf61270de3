package org.systole.core.controller.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingRound;
import org.systole.core.fencing.config.FencingTimes;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.NodeRecord;

/** Which devices one of two nodes may use to fence the other without quorum, and which node fences first. */
public final class TakeoverFencing {
    private final FencingMethods methods;
    private final ClusterState state;
    private final Map<NodeId, List<Level>> levels = new TreeMap<>();

    public TakeoverFencing(FencingMethods methods) {
        this.methods = methods;
        this.state = methods.state();
    }

    /** Why the node could not fence its peer without quorum, with the remedy. */
    public Optional<String> obstacle(NodeRecord survivor) {
        if (!state.fencingEnabled()) {
            return Optional.of("fencing is disabled. Set stonith-enabled=true");
        }
        Optional<String> ambiguous = DuplicateMachines.fencingObstacle(
                state, methods.layout().peerOf(survivor.node()).node());
        if (ambiguous.isPresent()) {
            return ambiguous;
        }
        return levels(survivor).stream()
                        .allMatch(level -> level.devices().stream().anyMatch(TakeoverFencing::isKdump))
                ? Optional.of("it can operate no device that cuts the other node's power. With only fabric devices or"
                        + " watchdogs, both nodes could continue. Add a power device, SBD or a witness")
                : Optional.empty();
    }

    public Optional<String> whyNoTakeover(NodeRecord survivor, boolean hasVote) {
        return (hasVote ? obstacle(survivor) : Optional.of("it is still waiting for its vote"))
                .map(reason -> survivor.node() + " could not take over if "
                        + methods.layout().peerOf(survivor.node()).node() + " failed: " + reason);
    }

    /** Cached, because the status needs the levels of both nodes after every event. */
    private List<Level> levels(NodeRecord survivor) {
        return levels.computeIfAbsent(survivor.node(), node -> findLevels(survivor));
    }

    /** Each level without its fabric devices: the regular fencing operates those once there is quorum. */
    private List<Level> findLevels(NodeRecord survivor) {
        NodeRecord target = methods.layout().peerOf(survivor.node());
        return methods.levels(target.node()).levels().stream()
                .filter(level -> level.devices().stream().allMatch(device -> device.canBeOperatedBy(survivor)))
                .map(level -> new Level(level.devices().stream()
                        .filter(device -> device.isHeuristic() || isKdump(device) || cutsPower(device))
                        .toList()))
                .filter(level -> !level.devices().stream().allMatch(Device::isHeuristic))
                .toList();
    }

    /** A device of unknown kind counts, or a pair with a site's power agent could not fail over. Verification warns. */
    boolean cutsPower(Device device) {
        return methods.mayCutPower(device)
                && !isKdump(device)
                && !device.id().equals(NodeRecord.WATCHDOG_DEVICE)
                && !device.type().equals("fence_watchdog");
    }

    /** One order for each level that the node can use, in the order of the topology. */
    List<FencingOrder> orders(NodeId self, Incarnation incarnation, long at) {
        NodeRecord peer = methods.layout().peerOf(self);
        String action = state.options().fencingAction();
        List<Level> levels = levels(state.node(self)).stream()
                .map(level -> action.equals(FencingOrder.OFF) ? level : level.forReboot())
                .toList();
        Duration budget = FencingTimes.limited(state.options().fencingTimeout());
        return FencingRound.of(levels, level -> List.of(self), Kind.OFF, budget).tries().stream()
                .map(attempt -> new FencingOrder(
                        peer.node(),
                        peer.incarnation(),
                        action,
                        attempt.level().devices().stream().map(Device::id).toList(),
                        self,
                        incarnation,
                        attempt.timeout().toMillis(),
                        "two-node takeover",
                        self.value(),
                        at,
                        FencingEffect.POWER_CUT))
                .toList();
    }

    public TakeoverDelay delays() {
        return new TakeoverDelay(state, this::firstDevices);
    }

    boolean waitsForDump(FencingOrder order) {
        return order.devices().stream()
                .flatMap(id -> methods.devices().device(id).stream())
                .anyMatch(TakeoverFencing::isKdump);
    }

    /** It confirms only that the target runs its crash kernel, which cannot be true of a node that takes over. */
    static boolean isKdump(Device device) {
        return device.type().equals("fence_kdump") || device.type().equals("external/kdumpcheck");
    }

    /** The first level that can stop a running peer. */
    private List<Device> firstDevices(NodeRecord survivor) {
        return levels(survivor).stream()
                .map(Level::devices)
                .filter(level -> level.stream().anyMatch(this::cutsPower))
                .findFirst()
                .orElse(List.of());
    }
}
