package org.systole.core.controller;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.core.fencing.config.FencingDeviceCache;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.IntentId;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** Has a node switched on again whose executor failed between the two halves of a reboot. */
final class InterruptedReboots {
    /** An executor that lives this long after the confirmation has sent its command. */
    private static final long FINISHED_SECONDS = 60;

    /** Later, an operator may be working on the machine. */
    private static final long LATEST_SECONDS = 600;

    private final Knowledge known;
    private final FencingDeviceCache cache;
    private final UnfencingDevices traits;
    private final SortedSet<IntentId> settled = new TreeSet<>();

    InterruptedReboots(Knowledge known, FencingDeviceCache cache, UnfencingDevices traits) {
        this.known = known;
        this.cache = cache;
        this.traits = traits;
    }

    void decide() {
        List<Fencing> history = known.state.fencingHistory();
        if (history.isEmpty()
                || known.at() - history.get(history.size() - 1).ended() > LATEST_SECONDS
                || known.state.level() < LogLevel.INTERRUPTED_REBOOTS) {
            settled.clear();
            return;
        }
        for (NodeRecord node : known.state.nodes().values()) {
            if (node.fenced()
                    && node.fencingEffect() == FencingEffect.POWER_CUT
                    && !known.view.members().containsKey(node.node())
                    && known.state.fencing().demand(node.node()).isEmpty()) {
                lastAttempt(node, false)
                        .filter(attempt -> attempt.outcome() == Fencing.Outcome.CONFIRMED && attempt.switchesOnAgain())
                        .filter(attempt ->
                                !settled.contains(attempt.id()) && known.at() - attempt.ended() <= LATEST_SECONDS)
                        .ifPresent(attempt -> decide(node, attempt));
            }
        }
    }

    private void decide(NodeRecord node, Fencing attempt) {
        NodeRecord executor = known.state.node(attempt.executor());
        boolean living = executor.isLiving(attempt.executorLife());
        // A node that shuts down finishes its reboots first.
        if (executor.drained(attempt.executorLife())
                || (living && known.at() - attempt.ended() > FINISHED_SECONDS && isPresent(executor))
                || devices(node).isEmpty()) {
            settled.add(attempt.id());
        } else if (!living && executor.life() != Life.UNCLEAN) {
            settled.add(attempt.id());
            known.info("SY-1515 " + attempt.executor() + " may not have finished the reboot of " + node.node()
                    + "; switching it on");
            known.submit(
                    new Entry.FenceRequest(
                            node.node(), FencingOrder.ON, known.self().value(), Demand.FINISHES_REBOOT, known.at()),
                    result -> {});
        }
    }

    private boolean isPresent(NodeRecord node) {
        return known.view.members().containsKey(node.node());
    }

    private Optional<Fencing> lastAttempt(NodeRecord node, boolean mustCut) {
        return known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(node.node()) && (attempt.cuts() || !mustCut))
                .reduce((earlier, later) -> later);
    }

    /** The power switches of the node's last fencing. Fabric devices stay off, and SBD has only reset the node. */
    List<Device> devices(NodeRecord node) {
        FencingDevices all = cache.of(known.state);
        return lastAttempt(node, true).stream()
                .flatMap(attempt -> attempt.devices().stream())
                .flatMap(id -> all.device(id).stream())
                .filter(device -> traits.cutsPower(device)
                        && !device.staysOff(traits.traits(device))
                        && !FencingDevices.isSbd(device.type()))
                .toList();
    }
}
