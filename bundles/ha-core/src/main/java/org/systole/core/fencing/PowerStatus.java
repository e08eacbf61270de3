package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.Fencing;

/** Reads whether nodes are switched off. Any doubt counts as "not off". */
final class PowerStatus {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private PowerStatus() {}

    /** Asks about one node after the other, so that a fencing with the same device waits for one call at most. */
    static Event.PowerRead read(DeviceAccess calls, Device device, Collection<NodeId> nodes) {
        boolean readable = !calls.hasMailboxes(device.type())
                && calls.metadata(device.type())
                        .filter(metadata -> !metadata.traits().contains(FencingDriver.Trait.CANNOT_BE_READ))
                        .isPresent();
        SortedSet<NodeId> off = new TreeSet<>();
        SortedSet<NodeId> unread = new TreeSet<>();
        for (NodeId node : nodes) {
            if (readable && (device.anyNode() || device.names(node))) {
                Optional<Outcome> outcome = status(calls, device, node);
                if (outcome.isEmpty()) {
                    unread.add(node);
                } else if (isOff(outcome.get(), device.plugsOf(node))) {
                    off.add(node);
                }
            }
        }
        return new Event.PowerRead(device.id(), off, unread);
    }

    private static Optional<Outcome> status(DeviceAccess calls, Device device, NodeId node) {
        Duration timeout = device.options().timeout(Kind.STATUS).orElse(TIMEOUT);
        return calls.look(new DeviceAccess.Call(
                        device, Kind.STATUS, device.plugsOf(node), timeout, FencingWorker.about(device, node), false))
                .filter(Outcome.Confirmed.class::isInstance);
    }

    private static boolean isOff(Outcome outcome, List<String> plugs) {
        return outcome instanceof Outcome.Confirmed confirmed
                && confirmed.verified()
                && outcome.observed().size() >= Set.copyOf(plugs).size()
                && FencingWorker.judge(outcome, PowerState.OFF) == Fencing.Outcome.CONFIRMED;
    }
}
