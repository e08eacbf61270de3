package org.systole.core.fencing;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.registry.CallResult;
import org.systole.core.registry.Offers;
import org.systole.core.state.ClusterState;

/** Finds the mailboxes that the configuration gives this node. */
record MailboxDevices(List<MailboxPoller.Address> addresses, List<String> problems) {
    static final MailboxDevices NONE = new MailboxDevices(List.of(), List.of());

    private static final Duration LIMIT = Duration.ofSeconds(10);

    static MailboxDevices of(NodeId self, ClusterState state, Offers<FencingDriver> drivers) {
        if (!state.fencingEnabled() || state.node(self).witness()) {
            return NONE;
        }
        List<MailboxPoller.Address> addresses = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Device device : FencingDevices.on(self, state).all()) {
            if (drivers.provides(device.type(), MailboxDriver.class) && (device.anyNode() || device.names(self))) {
                drivers.lease(device.type(), LIMIT)
                        .map(lease -> disks(lease, device))
                        .ifPresent(result -> {
                            result.value()
                                    .orElse(List.of())
                                    .forEach(disk -> addresses.add(new MailboxPoller.Address(
                                            device, disk, device.plugsOf(self).get(0), timeout(device, state))));
                            if (result.value().isEmpty()) {
                                problems.add("cannot watch fence device " + device.id() + ": "
                                        + result.failure()
                                                .map(Throwable::getMessage)
                                                .orElse(result.reason()));
                            }
                        });
            }
        }
        return new MailboxDevices(addresses, problems);
    }

    /** On this thread, so that a lack of threads does not end the watch. */
    private static CallResult<List<String>> disks(Offers.Lease<FencingDriver> lease, Device device) {
        try (lease) {
            return lease.prepare(
                            "metadata", "", driver -> List.copyOf(((MailboxDriver) driver).disks(device.parameters())))
                    .runWithin(LIMIT);
        }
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

    /** No mailboxes, and a problem if the sbd daemon watches other disks than the devices list. */
    MailboxDevices leftToDaemon(Set<String> daemonDisks) {
        Set<String> configured = resolveAll(addresses.stream().map(MailboxPoller.Address::disk));
        Set<String> watched = resolveAll(daemonDisks.stream());
        return configured.equals(watched)
                ? NONE
                : new MailboxDevices(
                        List.of(),
                        List.of("the sbd daemon watches " + watched + ", but the fence device lists " + configured
                                + ", so fencing this node may fail. Give both the same disks"));
    }

    private static Set<String> resolveAll(Stream<String> disks) {
        return disks.map(MailboxDevices::resolve).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String resolve(String disk) {
        try {
            return Path.of(disk).toRealPath().toString();
        } catch (IOException | InvalidPathException e) {
            return disk;
        }
    }
}
