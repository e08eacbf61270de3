package org.systole.core.fencing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;

/** Finds the mailboxes that the configuration gives this node. */
record MailboxDevices(List<MailboxPoller.Address> addresses, List<String> problems) {
    static final MailboxDevices NONE = new MailboxDevices(List.of(), List.of());

    static MailboxDevices of(NodeId self, ClusterState state, Offers<FencingDriver> drivers) {
        if (!state.fencingEnabled() || state.node(self).witness()) {
            return NONE;
        }
        List<MailboxPoller.Address> addresses = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Device device : FencingDevices.on(self, state).all()) {
            Optional<MailboxDriver> driver = MailboxPoller.driver(drivers, device.type());
            if (driver.isEmpty() || !(device.anyNode() || device.names(self))) {
                continue;
            }
            try {
                for (String disk : driver.get().disks(device.parameters())) {
                    addresses.add(new MailboxPoller.Address(
                            device, disk, device.plugsOf(self).get(0), timeout(device, state)));
                }
            } catch (RuntimeException | LinkageError e) {
                problems.add("cannot watch fence device " + device.id() + ": " + e.getMessage());
            }
        }
        return new MailboxDevices(addresses, problems);
    }

    private static Duration timeout(Device device, ClusterState state) {
        Device effective = state.options().fencingAction().equals("off") ? device : device.forReboot();
        return effective
                .options()
                .timeout(FencingDriver.Kind.OFF)
                .orElse(state.options().fencingTimeout());
    }

    MailboxDevices withoutWatchdog() {
        Stream<String> unusable = addresses.stream()
                .map(address ->
                        "fence device " + address.device().id() + " cannot fence this node, which has no watchdog."
                                + " Add 'watchdog /dev/watchdog' to ha.cf and restart the node")
                .distinct();
        return new MailboxDevices(
                List.of(), Stream.concat(problems.stream(), unusable).toList());
    }
}
