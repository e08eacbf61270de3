package org.systole.core.controller.fencing;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Finds the nodes that count as down although their machine may still be running behind a fabric device. Devices know
 * a node by its name, so unfencing another machine of that name would give the fenced one its access back.
 */
public final class FabricFencedNodes {
    private final Knowledge known;

    public FabricFencedNodes(Knowledge known) {
        this.known = known;
    }

    boolean hasFabricDevice(NodeId node) {
        return known.fencingMethods().levels(node).levels().stream()
                .flatMap(level -> level.devices().stream())
                .anyMatch(this::isFabric);
    }

    /** Whether nothing shows that the fenced boot has ended. */
    boolean mayStillRun(NodeRecord node) {
        if (node.life() == Life.UNSEEN) { // in two-node mode, a fenced node can be awaited again
            return node.fencingEffect() == FencingEffect.ACCESS_CUT || node.fencingEffect() == FencingEffect.UNDECLARED;
        }
        return node.fenced()
                && switch (node.fencingEffect()) {
                    case POWER_CUT -> false;
                    case ACCESS_CUT, UNDECLARED -> true;
                    case UNKNOWN -> !lostPower(node.node());
                };
    }

    /** Whether the fenced machine may still be running, and nothing proves that the candidate is that machine. */
    public boolean blocks(NodeRecord node, Incarnation candidate) {
        return !isSameMachine(node, candidate) && holdsName(node);
    }

    /** After a device of unknown kind, another machine endangers nothing unless the cluster would unfence it. */
    private boolean holdsName(NodeRecord node) {
        return mayStillRun(node)
                && (node.fencingEffect() != FencingEffect.UNDECLARED
                        || !known.fencingMethods().unfencingDevices(node).isEmpty());
    }

    /** Why the node's name cannot be released for another machine, or empty if it can. */
    public Optional<String> nameInUse(NodeId node) {
        return Optional.ofNullable(known.state.nodes().get(node))
                .filter(this::holdsName)
                .map(record -> "the machine that was fenced as " + node + " may still be running, because a fabric"
                        + " device does not cut its power. Power it off, then run: systole fence confirm " + node);
    }

    public List<String> problems() {
        return known.view.members().entrySet().stream()
                .filter(member -> known.state.nodes().containsKey(member.getKey()))
                .filter(member -> blocks(known.state.node(member.getKey()), member.getValue()))
                .map(member -> problem(known.state.node(member.getKey()), member.getValue()))
                .toList();
    }

    private String problem(NodeRecord node, Incarnation candidate) {
        NodeId name = node.node();
        if (node.incarnation()
                .filter(fenced -> !fenced.uuid().equals(candidate.uuid()))
                .isPresent()) {
            return "another machine cannot join as " + name + ": "
                    + nameInUse(name).orElseThrow();
        }
        return name + " cannot join: its fencing may have left it running, and the cluster cannot verify that this is"
                + " the same machine. Make sure that the fenced machine has rebooted or is off, then run:"
                + " systole fence confirm " + name;
    }

    /** Whether the history shows that the node's latest confirmed fencing ended its boot. */
    private boolean lostPower(NodeId node) {
        return known.state.fencingHistory().stream()
                .filter(attempt -> attempt.target().equals(node) && attempt.cuts())
                .filter(attempt -> attempt.outcome() == Fencing.Outcome.CONFIRMED)
                .reduce((earlier, later) -> later)
                .filter(known.fencingMethods()::endedBoot)
                .isPresent();
    }

    private boolean isFabric(Device device) {
        return device.isFabric(known.fencingMethods().traits(device));
    }

    /**
     * Whether the candidate certainly runs on the machine of the recorded incarnation. A new boot of a worker may be a
     * copy with its identifiers.
     */
    boolean isSameMachine(NodeRecord node, Incarnation candidate) {
        return node.incarnation()
                .filter(recorded -> recorded.uuid().equals(candidate.uuid()))
                .filter(recorded -> recorded.sameBoot(candidate) || !known.state.isWorker(node.node()))
                .isPresent();
    }
}
