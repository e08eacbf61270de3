package org.systole.core.controller;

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
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.SwitchedOn;

/** The devices that have to switch a node on before anything starts there. */
final class UnfencingDevices {
    private final Knowledge known;
    private SortedMap<NodeId, NodeRecord> offering;
    private List<SortedSet<String>> agents = List.of();
    private final SortedMap<String, Set<Trait>> traitsByType = new TreeMap<>();
    private FencingDevices checked;
    private boolean anyUnfences;

    UnfencingDevices(Knowledge known) {
        this.known = known;
    }

    /**
     * Those that cover the node and unfence, by their driver or by {@code provides}. Where there is none and a resource
     * requires unfencing, the node's first fencing level does it.
     */
    List<Device> of(NodeRecord node) {
        if (!isAnyConfigured() || node.witness()) {
            return List.of();
        }
        FencingDevices devices = known.fencingDevices();
        DeviceReports reports = known.state.fencing().reports();
        List<Device> unfencing = anyUnfences(devices)
                ? devices.covering(node.node(), reports).stream()
                        .filter(this::unfences)
                        .toList()
                : List.of();
        if (!unfencing.isEmpty() || !devices.view().requiresUnfencing()) {
            return unfencing;
        }
        return FencingTopology.of(devices, reports).of(node.node()).levels().stream()
                .findFirst()
                .map(FencingTopology.Level::devices)
                .orElse(List.of());
    }

    boolean isAnyConfigured() {
        return known.state.fencingEnabled()
                && (anyUnfences(known.fencingDevices())
                        || known.fencingDevices().view().requiresUnfencing());
    }

    private boolean anyUnfences(FencingDevices devices) {
        dropOutdatedTraits();
        if (checked != devices) {
            anyUnfences = devices.all().stream().anyMatch(this::unfences);
            checked = devices;
        }
        return anyUnfences;
    }

    private boolean unfences(Device device) {
        return device.providesUnfencing() || traits(device).contains(Trait.UNFENCES);
    }

    private void dropOutdatedTraits() {
        if (offering != known.state.nodes()) {
            offering = known.state.nodes();
            List<SortedSet<String>> current =
                    offering.values().stream().map(NodeRecord::agents).toList();
            if (!current.equals(agents)) {
                traitsByType.clear();
                checked = null;
            }
            agents = current;
        }
    }

    /** The traits that nodes have reported for the device's driver. */
    Set<Trait> traits(Device device) {
        dropOutdatedTraits();
        return traitsByType.computeIfAbsent(device.type(), type -> reportedTraits(device));
    }

    private Set<Trait> reportedTraits(Device device) {
        return Stream.of(Trait.UNFENCES, Trait.ON_TARGET, Trait.OFF_ONLY)
                .filter(trait -> known.state.nodes().values().stream()
                        .anyMatch(node -> node.capabilities().hasTrait(trait, device.type())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the device certainly ends a boot. */
    boolean cutsPower(Device device) {
        return mayCutPower(device) && device.cutsPower(traits(device));
    }

    /** Also true of a device of unknown kind. It needs a node that has the driver and reports all traits. */
    boolean mayCutPower(Device device) {
        return device.id().equals(NodeRecord.WATCHDOG_DEVICE)
                || !device.leavesPowerOn(traits(device))
                        && known.state.nodes().values().stream()
                                .anyMatch(node -> node.capabilities().hasDriver(device.type()));
    }

    /** Whether the attempt ended a boot. If an earlier version ordered it, the present devices have to show that. */
    boolean endedBoot(Fencing attempt) {
        if (attempt.order().effect() != FencingEffect.UNKNOWN) {
            return attempt.order().effect() == FencingEffect.POWER_CUT;
        }
        return attempt.devices().stream()
                .anyMatch(id -> id.equals(NodeRecord.WATCHDOG_DEVICE)
                        || known.fencingDevices()
                                .device(id)
                                .filter(this::cutsPower)
                                .isPresent());
    }

    /** Those of them that have not switched the node on in this boot, or were changed since. */
    List<Device> lacking(NodeRecord node) {
        if (!node.attributes().containsKey(NodeRecord.UNFENCED)) {
            return of(node);
        }
        return remembers(node)
                ? of(node).stream()
                        .filter(d -> !SwitchedOn.by(known.state, node, d.id()))
                        .toList()
                : List.of();
    }

    /** Whether it is written down which devices switched the node on; the first releases did not store that. */
    boolean remembers(NodeRecord node) {
        return node.attributes().containsKey(SwitchedOn.DEVICES);
    }
}
