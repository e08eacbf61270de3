package org.systole.core.controller;

import java.util.Comparator;
import java.util.List;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.FencingTopology.Level;
import org.systole.core.fencing.config.FencingTopology.Levels;
import org.systole.core.state.NodeRecord;

/** Who can drive fencing devices. */
final class Executors {
    private final Knowledge known;

    Executors(Knowledge known) {
        this.known = known;
    }

    /**
     * Nodes that can drive all devices of a level: members before those to be fenced themselves, this node first; never
     * the target, which could not say what came of it. A node switches itself on where the driver requires it or
     * no other node can.
     */
    List<NodeId> of(NodeId target, Level level, Kind kind) {
        List<NodeRecord> able = others(target).stream()
                .filter(n -> kind == Kind.ON || known.layout().maySwitchOff(n.node(), target))
                .filter(n -> level.devices().stream().allMatch(d -> drives(n, d)))
                .toList();
        if (kind == Kind.ON
                && (able.isEmpty()
                        || level.devices().stream().anyMatch(d -> WorkerUnfencing.isOnTarget(known.state, d)))) {
            NodeRecord itself = known.state.node(target);
            boolean drivesAll = itself.online()
                    && known.view.members().containsKey(target)
                    && level.devices().stream()
                            .allMatch(d -> drives(itself, d) && !WorkerUnfencing.lacksSecret(known.state, itself, d));
            return drivesAll ? List.of(target) : List.of();
        }
        List<NodeRecord> members = able.stream().filter(NodeRecord::online).toList();
        return (members.isEmpty() ? able : members)
                .stream()
                        .map(NodeRecord::node)
                        .sorted(Comparator.comparing((NodeId n) -> !n.equals(known.self())))
                        .toList();
    }

    static boolean drives(NodeRecord node, Device device) {
        return node.capabilities().hasDriver(device.type()) && !device.banned().contains(node.node());
    }

    private List<NodeRecord> others(NodeId target) {
        return known.view.members().keySet().stream()
                .filter(n -> known.layout().operatesDevices(n, target))
                .map(known.state::node)
                .filter(n -> n.mayFence(known.view.members().get(n.node())))
                .toList();
    }

    /** Why nobody can fence the target, and what to do. */
    String nobody(NodeId target, Levels levels, Kind kind) {
        if (kind == Kind.ON) {
            return target + " must be unfenced, but no available node can do that with the devices "
                    + levels.levels().stream()
                            .flatMap(l -> l.devices().stream())
                            .toList();
        }
        String byHand = "make sure that it is off and run: systole fence confirm " + target;
        String left = levels.unusable().isEmpty() ? "" : " (" + String.join("; ", levels.unusable()) + ")";
        if (levels.levels().isEmpty()) {
            return target + " must be fenced, but no device covers it" + left
                    + "; its resources are not recovered. Configure a stonith resource for it, or " + byHand;
        }
        List<Device> devices =
                levels.levels().stream().flatMap(l -> l.devices().stream()).toList();
        List<NodeId> others = others(target).stream()
                .filter(n -> known.layout().maySwitchOff(n.node(), target))
                .map(NodeRecord::node)
                .toList();
        if (others.isEmpty()) {
            return target + " must be fenced, but no other node is available to operate " + devices
                    + ", and a node cannot confirm its own fencing; start another node, or " + byHand;
        }
        return target + " must be fenced, but none of the other available nodes " + others + " has the driver for "
                + devices
                + left
                + ", or a constraint bans the device from them; copy the driver's bundle to the deploy"
                + " directory, or "
                + byHand;
    }
}
