package org.systole.core.controller;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Known;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceRecord;

/** Decides whether a node's new boot proves that its previous boot has ended. */
final class RebootEvidence {
    private final Knowledge known;

    /** The latest recorded boot of each node that this node has also had in its view. */
    private final SortedMap<NodeId, String> observedBoots = new TreeMap<>();

    RebootEvidence(Knowledge known) {
        this.known = known;
    }

    /** Whether the candidate certainly runs on the machine of the recorded incarnation. */
    static boolean isSameMachine(NodeRecord node, Incarnation candidate) {
        return node.incarnation()
                .filter(recorded -> recorded.uuid().equals(candidate.uuid()))
                .isPresent();
    }

    /** Every node calls this after each event, because it may become the coordinator. */
    void observe() {
        known.view.members().forEach((name, present) -> {
            NodeRecord node = known.state.nodes().get(name);
            if (node != null && node.incarnation().filter(present::sameBoot).isPresent()) {
                observedBoots.put(name, present.boot());
            }
        });
    }

    /**
     * Whether the candidate may be a copy of a worker that still runs resources, so that the worker must be fenced
     * first. A full copy has the worker's identifiers, and passes for its reboot while the worker is cut off. That
     * matters for what must not run twice. A worker that cannot be fenced, or not now, has only its reboot to release
     * them.
     */
    boolean isInconclusive(NodeRecord node, Incarnation candidate) {
        return known.state.isWorker(node.node())
                && node.life() != Life.DOWN
                && node.incarnation()
                        .filter(recorded -> recorded.uuid().equals(candidate.uuid()) && !recorded.sameBoot(candidate))
                        .filter(recorded -> recorded.boot().equals(observedBoots.get(node.node())))
                        .isPresent()
                && known.state.fencingEnabled()
                && !known.inMaintenance()
                && node.resources().entrySet().stream().anyMatch(entry -> isExclusive(entry.getKey(), entry.getValue()))
                && !known.fencingMethods().levels(node.node()).levels().isEmpty();
    }

    private boolean isExclusive(ResourceId id, ResourceRecord record) {
        boolean perhapsPromoted =
                record.known().perhapsPromoted() || record.pending().isPresent();
        return !record.certainlyInactive()
                && record.known() != Known.UNHEARD
                && !record.isFenceDevice()
                && known.state
                        .view()
                        .primitive(id)
                        .filter(primitive -> primitive.managed() && !primitive.maintenance())
                        .filter(primitive -> !primitive.anonymous() || (primitive.promotable() && perhapsPromoted))
                        .isPresent();
    }

    List<String> problems() {
        return known.view.members().entrySet().stream()
                .filter(member -> known.state.nodes().containsKey(member.getKey()))
                .filter(member -> isInconclusive(known.state.node(member.getKey()), member.getValue()))
                .map(member -> member.getKey() + " joins only after it has been fenced: it was running resources, and"
                        + " its reboot cannot be told from a copy of its machine. If it has rebooted, you can run:"
                        + " systole fence confirm " + member.getKey())
                .toList();
    }
}
