package org.systole.core.fencing.config;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.FenceAgentClass;
import org.systole.cib.view.FenceDevice;
import org.systole.cib.view.FenceDevices;
import org.systole.cib.view.resource.Digest;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.fencing.config.DeviceOptions.HostCheck;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.NodeRecord;

/** The enabled devices of {@link FenceDevices} in document order, as the cluster uses them. */
public final class FencingDevices {
    private final FenceDevices view;
    private final SortedMap<NodeId, SortedMap<String, String>> nodes;
    private final List<Device> devices;
    private final Map<String, Device> byId = new TreeMap<>();
    private final Map<String, List<Device>> byNodeName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<Device> forAnyNode;

    private FencingDevices(
            FenceDevices view, SortedMap<NodeId, SortedMap<String, String>> nodes, List<FenceDevice> resolved) {
        this.view = view;
        this.nodes = nodes;
        this.devices = resolved.stream()
                .filter(FenceDevice::enabled)
                .map(d -> new Device(
                        d.id(),
                        d.type(),
                        d.parameters(),
                        d.targets().plugs(),
                        d.banned(),
                        d.targets().exclusive(),
                        d.providesUnfencing(),
                        d.declaredKind()))
                .toList();
        for (Device device : devices) {
            byId.putIfAbsent(device.id(), device);
            SortedSet<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            names.addAll(device.plugs().keySet());
            names.forEach(name ->
                    byNodeName.computeIfAbsent(name, key -> new ArrayList<>()).add(device));
        }
        this.forAnyNode = devices.stream().filter(Device::anyNode).toList();
    }

    /**
     * @param id the resource id
     * @param type the driver's type
     * @param parameters all instance attributes; holds secrets
     * @param plugs the outlets by node name; empty if the device takes node names
     * @param banned nodes that must not drive it
     * @param exclusive whether it serves only the nodes in {@code plugs}, whatever {@code pcmk_host_check} says
     * @param providesUnfencing whether it is configured with {@code provides=unfencing}
     * @param declaredKind the value of {@code fencing-kind}; empty if it is not set
     */
    public record Device(
            String id,
            String type,
            SortedMap<String, String> parameters,
            SortedMap<String, List<String>> plugs,
            SortedSet<NodeId> banned,
            boolean exclusive,
            boolean providesUnfencing,
            String declaredKind) {
        public Device {
            parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
            plugs = Collections.unmodifiableSortedMap(plugs) == plugs
                    ? plugs
                    : Collections.unmodifiableSortedMap(new TreeMap<>(plugs));
            banned = Collections.unmodifiableSortedSet(new TreeSet<>(banned));
        }

        /** A device that its parameters and plugs describe completely. */
        public Device(
                String id,
                String type,
                SortedMap<String, String> parameters,
                SortedMap<String, List<String>> plugs,
                SortedSet<NodeId> banned) {
            this(id, type, parameters, plugs, banned, false, false, "");
        }

        /** The device with the action, timeout and retries that switch a node off for a reboot. */
        public Device forReboot() {
            return new Device(
                    id,
                    type,
                    options().forReboot(!type.equals("fence_rcd_serial")),
                    plugs,
                    banned,
                    exclusive,
                    providesUnfencing,
                    declaredKind);
        }

        /** Whether a node that it has fenced is known to keep running, so that {@code on} would undo the fencing. */
        public boolean isFabric(Set<Trait> traits) {
            return providesUnfencing
                    || isFabricDriver(traits)
                    || switch (agentClass()) {
                        case FABRIC -> true;
                        case EVIDENCE -> !isHeuristic();
                        case POWER, UNKNOWN -> false;
                    };
        }

        public FenceAgentClass agentClass() {
            return FenceAgentClass.of(type, parameters, declaredKind);
        }

        public boolean canBeOperatedBy(NodeRecord node) {
            return node.capabilities().hasDriver(type) && !banned.contains(node.node());
        }

        /** Whether it only tests a condition for the devices that follow it in a level. */
        public boolean isHeuristic() {
            return type.startsWith("fence_heuristics_");
        }

        /** Whether its success says nothing about the node's power. */
        public boolean leavesPowerOn(Set<Trait> traits) {
            return isHeuristic() || isFabric(traits);
        }

        /** Whether its success ends the node's boot. A device of unknown kind neither does this nor leaves power on. */
        public boolean cutsPower(Set<Trait> traits) {
            return !leavesPowerOn(traits) && agentClass() == FenceAgentClass.POWER;
        }

        /** Whether a reboot only switches it off. */
        public boolean staysOff(Set<Trait> traits) {
            return isFabric(traits) || options().staysOff();
        }

        public DeviceOptions options() {
            return new DeviceOptions(parameters);
        }

        /** Changes with its parameters; tells none of them. */
        public String digest() {
            TreeMap<String, String> all = new TreeMap<>(parameters);
            all.put("", type);
            return Digest.ofParameters(all).substring(0, 8);
        }

        /** How it is known which nodes it can fence. */
        public HostCheck hostCheck() {
            return exclusive
                    ? HostCheck.STATIC_LIST
                    : options().hostCheck().orElse(plugs.isEmpty() ? HostCheck.NONE : HostCheck.STATIC_LIST);
        }

        /** Whether it is asked for nodes that no list names. */
        public boolean anyNode() {
            return hostCheck() != HostCheck.STATIC_LIST;
        }

        /** Whether the configuration names the node for this device. */
        public boolean names(NodeId node) {
            return entry(node).isPresent();
        }

        /** @param reports what nodes found there: a device that lists nodes covers those */
        public boolean covers(NodeId node, DeviceReports reports) {
            boolean named = names(node);
            if (named || !anyNode()) {
                return named;
            }
            boolean asks = hostCheck() == HostCheck.DYNAMIC_LIST
                    || hostCheck() == HostCheck.STATUS
                    || options().hostCheck().isEmpty();
            SortedSet<NodeId> listed = asks ? reports.listed(id, digest()) : new TreeSet<>();
            return listed.isEmpty() || listed.contains(node);
        }

        /** The outlets to switch for a node. */
        public List<String> plugsOf(NodeId node) {
            return entry(node).orElse(List.of(node.value()));
        }

        private Optional<List<String>> entry(NodeId node) {
            List<String> exactly = plugs.get(node.value());
            if (exactly != null) {
                return Optional.of(exactly);
            }
            for (String name : plugs.keySet()) {
                if (name.equalsIgnoreCase(node.value())) {
                    return Optional.of(plugs.get(name));
                }
            }
            return Optional.empty();
        }

        /** Says which device it is; never its parameters. */
        @Override
        public String toString() {
            return id + " (stonith:" + type + ")";
        }
    }

    public static boolean isSbd(String type) {
        return type.equals("fence_sbd") || type.equals("external/sbd");
    }

    /** Whether the traits of a driver say that a node may keep running while it is off. */
    public static boolean isFabricDriver(Set<Trait> traits) {
        return traits.contains(Trait.UNFENCES) || traits.contains(Trait.ON_TARGET) || traits.contains(Trait.OFF_ONLY);
    }

    /** The devices at the cluster time of the state. */
    public static FencingDevices of(ClusterState state) {
        FenceDevices view = state.fenceDevices();
        SortedMap<NodeId, SortedMap<String, String>> nodes = nodes(state);
        return new FencingDevices(view, nodes, view.devices(nodes));
    }

    /** The devices of a {@code <cib>}, for commands. */
    public static FencingDevices of(Element cib, Instant now, ZoneId zone) {
        FenceDevices view = FenceDevices.of(cib, now, RuleZone.of(zone));
        SortedMap<NodeId, SortedMap<String, String>> nodes = FenceDevices.transientAttributes(cib);
        return new FencingDevices(view, nodes, view.devices(nodes));
    }

    /** The devices as this node drives them: with the parameters that rules select for it, and with their secrets. */
    public static FencingDevices on(NodeId executor, ClusterState state) {
        return resolve(executor, state, id -> true);
    }

    /** The same with only the given devices, which saves resolving the others. */
    public static FencingDevices on(NodeId executor, ClusterState state, List<String> ids) {
        return resolve(executor, state, ids::contains);
    }

    private static FencingDevices resolve(NodeId executor, ClusterState state, Predicate<String> wanted) {
        FenceDevices view = state.fenceDevices();
        SortedMap<NodeId, SortedMap<String, String>> nodes = nodes(state);
        return new FencingDevices(view, nodes, view.devicesOn(executor, wanted, nodes, state.secrets()::revealed));
    }

    /** One device as this node drives it; empty if it is disabled or not configured. */
    public static Optional<Device> deviceOn(NodeId executor, ClusterState state, String id) {
        return on(executor, state, List.of(id)).device(id);
    }

    static SortedMap<NodeId, SortedMap<String, String>> nodes(ClusterState state) {
        SortedMap<NodeId, SortedMap<String, String>> nodes = new TreeMap<>();
        state.nodes().forEach((node, record) -> nodes.put(node, record.attributes()));
        return nodes;
    }

    public FenceDevices view() {
        return view;
    }

    /** The attributes that fencing levels are matched with; permanent ones go before transient ones. */
    SortedMap<String, String> attributes(NodeId node) {
        SortedMap<String, String> attributes = new TreeMap<>(nodes.getOrDefault(node, new TreeMap<>()));
        attributes.putAll(view.attributes(node));
        return attributes;
    }

    /** All devices, in document order. */
    public List<Device> all() {
        return devices;
    }

    public Optional<Device> device(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The devices that can fence the node: those that name it before those that take any name. */
    public List<Device> covering(NodeId node, DeviceReports reports) {
        return Stream.concat(
                        naming(node).stream(),
                        forAnyNode.stream().filter(d -> !d.names(node) && d.covers(node, reports)))
                .toList();
    }

    /** The devices for which the configuration names the node, in document order. */
    List<Device> naming(NodeId node) {
        return byNodeName.getOrDefault(node.value(), List.of());
    }
}
