package org.systole.core.controller.event;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.cib.view.ClusterOptions;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.SwitchedOn;

/** The fence devices of one state: which of them fence or unfence a node, and what they do to it. Immutable. */
public final class FencingMethods {
    private final ClusterState state;
    private final ClusterLayout layout;
    private final FencingDevices devices;
    private final SortedMap<String, Set<Trait>> traitsByType;
    private final boolean anyUnfences;

    public FencingMethods(ClusterState state) {
        this(state, FencingDevices.of(state));
    }

    public FencingMethods(ClusterState state, FencingDevices devices) {
        this.state = state;
        this.layout = state.layout();
        this.devices = devices;
        this.traitsByType = new TreeMap<>();
        devices.all().forEach(device -> traitsByType.computeIfAbsent(device.type(), this::reportedTraits));
        this.anyUnfences = devices.all().stream().anyMatch(this::unfences);
    }

    private FencingMethods(ClusterState state, FencingMethods unchanged) {
        this.state = state;
        this.layout = state.layout();
        this.devices = unchanged.devices;
        this.traitsByType = unchanged.traitsByType;
        this.anyUnfences = unchanged.anyUnfences;
    }

    /** The methods of another state. This is cheap while the devices and the nodes' drivers are the same. */
    @SuppressWarnings("ReferenceEquality") // states are immutable
    FencingMethods at(ClusterState next, FencingDevices nextDevices) {
        if (next == state) {
            return this;
        }
        return nextDevices == devices
                        && (next.nodes() == state.nodes() || agents(next).equals(agents(state)))
                ? new FencingMethods(next, this)
                : new FencingMethods(next, nextDevices);
    }

    private static List<SortedSet<String>> agents(ClusterState state) {
        return state.nodes().values().stream().map(NodeRecord::agents).toList();
    }

    public ClusterState state() {
        return state;
    }

    public ClusterLayout layout() {
        return layout;
    }

    public FencingDevices devices() {
        return devices;
    }

    public Levels levels(NodeId target) {
        return FencingTopology.of(devices, state.fencing().reports()).of(target);
    }

    /** The traits that nodes have reported for the device's driver. */
    public Set<Trait> traits(Device device) {
        Set<Trait> traits = traitsByType.get(device.type());
        return traits == null ? reportedTraits(device.type()) : traits;
    }

    private Set<Trait> reportedTraits(String type) {
        return Stream.of(Trait.UNFENCES, Trait.ON_TARGET, Trait.OFF_ONLY)
                .filter(trait -> state.nodes().values().stream()
                        .anyMatch(node -> node.capabilities().hasTrait(trait, type)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the device certainly ends a boot. */
    public boolean cutsPower(Device device) {
        return mayCutPower(device) && device.cutsPower(traits(device));
    }

    /** Also true of a device of unknown kind. It needs a node that has the driver and reports all traits. */
    public boolean mayCutPower(Device device) {
        return device.id().equals(NodeRecord.WATCHDOG_DEVICE)
                || (!device.leavesPowerOn(traits(device))
                        && state.nodes().values().stream()
                                .anyMatch(node -> node.capabilities().hasDriver(device.type())));
    }

    /** Whether the attempt ended a boot. If an earlier version ordered it, the present devices have to show that. */
    public boolean endedBoot(Fencing attempt) {
        if (attempt.order().effect() != FencingEffect.UNKNOWN) {
            return attempt.order().effect() == FencingEffect.POWER_CUT;
        }
        return attempt.devices().stream()
                .anyMatch(id -> id.equals(NodeRecord.WATCHDOG_DEVICE)
                        || devices.device(id).filter(this::cutsPower).isPresent());
    }

    /** Whether the configuration lets other nodes take over from this one only after a confirmed power cut. */
    public boolean needsPowerCut(NodeId node) {
        ClusterOptions options = state.options();
        if (!options.fencingEnabled()
                || !options.startupFencing()
                || options.reliesOnWatchdogs()
                || !state.tickets().children().isEmpty()) {
            return false;
        }
        List<Level> levels = levels(node).levels();
        return !levels.isEmpty()
                && levels.stream().allMatch(level -> level.devices().stream().anyMatch(this::cutsPower));
    }

    /** Whether a worker's resources could start elsewhere while it runs: at another site, or after a fabric fencing. */
    public boolean canBeReplacedWhileRunning(NodeId worker) {
        return !state.tickets().children().isEmpty()
                || levels(worker).levels().stream()
                        .anyMatch(level ->
                                level.devices().stream().noneMatch(device -> device.cutsPower(traits(device))));
    }

    public boolean usesUnfencing() {
        return state.fencingEnabled() && (anyUnfences || devices.view().requiresUnfencing());
    }

    private boolean unfences(Device device) {
        return device.providesUnfencing() || traits(device).contains(Trait.UNFENCES);
    }

    /**
     * The devices that must switch the node on before anything starts there: those that cover it and unfence, by their
     * driver or by {@code provides}. If there is none and a resource requires unfencing, its first fencing level does.
     */
    public List<Device> unfencingDevices(NodeRecord node) {
        if (!usesUnfencing() || node.witness()) {
            return List.of();
        }
        List<Device> unfencing = anyUnfences
                ? devices.covering(node.node(), state.fencing().reports()).stream()
                        .filter(this::unfences)
                        .toList()
                : List.of();
        if (!unfencing.isEmpty() || !devices.view().requiresUnfencing()) {
            return unfencing;
        }
        return levels(node.node()).levels().stream()
                .findFirst()
                .map(Level::devices)
                .orElse(List.of());
    }

    /** Those of them that have not switched the node on in this boot, or were changed since. */
    public List<Device> dueUnfencing(NodeRecord node) {
        if (!node.attributes().containsKey(NodeRecord.UNFENCED)) {
            return unfencingDevices(node);
        }
        return recordsUnfencing(node)
                ? unfencingDevices(node).stream()
                        .filter(d -> !SwitchedOn.by(state, node, d.id()))
                        .toList()
                : List.of();
    }

    /** Whether it is written down which devices switched the node on; the first releases did not store that. */
    public boolean recordsUnfencing(NodeRecord node) {
        return node.attributes().containsKey(SwitchedOn.DEVICES);
    }
}
