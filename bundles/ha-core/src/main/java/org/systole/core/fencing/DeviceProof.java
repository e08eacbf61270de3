package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.PowerState;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.state.DeviceReport;

/**
 * Whether a device lets this node in and which nodes' outlets can be read; switches nothing.
 *
 * @param ok whether it answered as it should
 * @param nodes the nodes whose outlets were read as on or off, or that the device lists
 * @param said what it said
 * @param off the nodes whose outlets all read as off
 */
public record DeviceProof(boolean ok, SortedSet<NodeId> nodes, String said, SortedSet<NodeId> off) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    DeviceProof(boolean ok, SortedSet<NodeId> nodes, String said) {
        this(ok, nodes, said, new TreeSet<>());
    }

    /** Asks a device one thing; empty if a node is just fenced with it. */
    interface Look extends Function<Kind, Optional<Outcome>> {}

    /**
     * @param readable whether outlets can be read at all
     * @return empty if a node is just fenced with it, which tells more
     */
    static Optional<DeviceProof> of(Device device, Collection<NodeId> cluster, boolean readable, Look look) {
        StringBuilder warnings = new StringBuilder();
        Look collecting = kind -> {
            Optional<Outcome> outcome = look.apply(kind);
            outcome.stream()
                    .flatMap(found -> found.steps().stream())
                    .filter(step -> step.what().startsWith(DeviceReport.WARNING))
                    .forEach(step -> warnings.append("; ").append(step.what()));
            return outcome;
        };
        return check(device, cluster, readable, collecting)
                .map(proof -> new DeviceProof(proof.ok(), proof.nodes(), proof.said() + warnings, proof.off()));
    }

    private static Optional<DeviceProof> check(Device device, Collection<NodeId> cluster, boolean readable, Look look) {
        if (!readable) {
            return reached(device, cluster, look)
                    .flatMap(proof -> proof.ok() && device.type().startsWith("external/")
                            ? look.apply(Kind.LIST).map(list -> served(device, cluster, proof, list))
                            : Optional.of(proof));
        }
        return device.plugs().isEmpty() ? listed(device, cluster, look) : read(device, cluster, look);
    }

    /** The list of slots does not say which nodes are covered: a node allocates its slot only after it has joined. */
    static Optional<DeviceProof> ofMailboxes(Device device, Collection<NodeId> cluster, Look look) {
        return look.apply(Kind.MONITOR).map(outcome -> {
            boolean ok = outcome instanceof Outcome.Confirmed;
            TreeSet<NodeId> nodes = new TreeSet<>(cluster);
            nodes.removeIf(node -> !ok || !device.names(node));
            return new DeviceProof(ok, nodes, FencingWorker.describe(outcome));
        });
    }

    static Duration limit() {
        return LIMIT;
    }

    private static Optional<DeviceProof> read(Device device, Collection<NodeId> cluster, Look look) {
        return look.apply(Kind.STATUS).map(outcome -> {
            TreeSet<NodeId> nodes = new TreeSet<>();
            boolean all = outcome instanceof Outcome.Confirmed;
            cluster.stream()
                    .filter(device::names)
                    .filter(n -> all || device.plugsOf(n).stream().allMatch(p -> isRead(outcome, p)))
                    .forEach(nodes::add);
            return new DeviceProof(all, nodes, FencingWorker.describe(outcome), off(device, nodes, outcome));
        });
    }

    /** A node with two supplies runs while one of them is off. */
    private static SortedSet<NodeId> off(Device device, SortedSet<NodeId> read, Outcome outcome) {
        TreeSet<NodeId> off = new TreeSet<>(read);
        off.removeIf(node -> device.plugsOf(node).isEmpty()
                || !device.plugsOf(node).stream()
                        .allMatch(plug -> outcome.observed().get(plug) == PowerState.OFF));
        return off;
    }

    private static Optional<DeviceProof> reached(Device device, Collection<NodeId> cluster, Look look) {
        return look.apply(Kind.MONITOR).map(m -> {
            TreeSet<NodeId> nodes = new TreeSet<>();
            boolean ok = m instanceof Outcome.Confirmed;
            cluster.stream().filter(n -> ok && device.names(n)).forEach(nodes::add);
            return new DeviceProof(
                    ok, nodes, "unverified, the device's state cannot be read: " + FencingWorker.describe(m));
        });
    }

    /** A plug-in is used only for the hosts that it lists. */
    private static DeviceProof served(Device device, Collection<NodeId> cluster, DeviceProof reached, Outcome list) {
        if (!(list instanceof Outcome.Confirmed)) {
            return new DeviceProof(false, new TreeSet<>(), FencingWorker.describe(list));
        }
        SortedSet<String> hosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        hosts.addAll(list.observed().keySet());
        TreeSet<NodeId> nodes = new TreeSet<>(cluster);
        nodes.removeIf(node -> !hosts.containsAll(device.plugsOf(node)));
        boolean ok = !nodes.isEmpty() && cluster.stream().filter(device::names).allMatch(nodes::contains);
        return new DeviceProof(ok, nodes, ok ? reached.said() : "the plug-in controls only " + hosts);
    }

    private static boolean isRead(Outcome outcome, String plug) {
        PowerState state = outcome.observed().get(plug);
        return state == PowerState.ON || state == PowerState.OFF;
    }

    /** A device that lists nothing is at least reached. */
    private static Optional<DeviceProof> listed(Device device, Collection<NodeId> cluster, Look look) {
        Optional<Outcome> list = look.apply(Kind.LIST);
        if (list.isPresent() && list.get() instanceof Outcome.Confirmed c) {
            TreeSet<NodeId> nodes = new TreeSet<>();
            cluster.stream()
                    .filter(n -> c.observed().keySet().stream().anyMatch(n.value()::equalsIgnoreCase)
                            || c.names().values().stream().anyMatch(n.value()::equalsIgnoreCase))
                    .forEach(nodes::add);
            // An agent for a single machine lists at most a placeholder.
            boolean unmapped = nodes.isEmpty() && c.observed().size() > 1;
            return Optional.of(new DeviceProof(
                    !unmapped,
                    nodes,
                    (unmapped ? "no outlet is named like a node, so set pcmk_host_map; it " : "") + "lists "
                            + c.observed().keySet() + names(c.names()),
                    off(device, nodes, c)));
        }
        return list.flatMap(l -> look.apply(Kind.MONITOR))
                .map(m -> new DeviceProof(m instanceof Outcome.Confirmed, new TreeSet<>(), FencingWorker.describe(m)));
    }

    private static String names(Map<String, String> names) {
        return names.values().stream().allMatch(String::isEmpty) ? "" : " named " + names.values();
    }
}
