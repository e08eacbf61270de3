package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.Fencing;

/** Reads whether nodes are switched off. Any doubt counts as "not off". */
final class PowerStatus {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private PowerStatus() {}

    /** Asks about one node after the other, so that a fencing with the same device waits for one call at most. */
    static List<NodeId> offNodes(DeviceAccess calls, Device device, Collection<NodeId> nodes) {
        boolean readable = !calls.hasMailboxes(device.type())
                && calls.metadata(device.type())
                        .filter(metadata -> !metadata.traits().contains(FencingDriver.Trait.CANNOT_BE_READ))
                        .isPresent();
        return nodes.stream()
                .filter(node -> readable && (device.anyNode() || device.names(node)) && isOff(calls, device, node))
                .toList();
    }

    private static boolean isOff(DeviceAccess calls, Device device, NodeId node) {
        List<String> plugs = device.plugsOf(node);
        Duration timeout = device.options().timeout(Kind.STATUS).orElse(TIMEOUT);
        return calls.look(new DeviceAccess.Call(
                        device, Kind.STATUS, plugs, timeout, FencingWorker.about(device, node), false))
                .filter(outcome -> outcome instanceof Outcome.Confirmed confirmed && confirmed.verified())
                .filter(outcome ->
                        outcome.observed().size() >= Set.copyOf(plugs).size())
                .filter(outcome -> FencingWorker.judge(outcome, PowerState.OFF) == Fencing.Outcome.CONFIRMED)
                .isPresent();
    }
}
