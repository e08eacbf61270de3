package org.systole.core.state.machine;

import java.util.Optional;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.state.ClusterState;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The rules for a resource that an operator may have moved during a hold. What "not installed" or a missing agent
 * means then depends on whether it is found elsewhere. {@link EndedHolds} marks the records that they apply to.
 */
public final class MovesByHand {
    private MovesByHand() {}

    /** Whether that answer leaves open that the resource runs on a node where it was stopped before the hold. */
    public static boolean mayHaveArrived(ClusterState state, NodeRecord node, ResourceId resource) {
        return record(state, node, resource)
                        .filter(ResourceRecord::isPossibleTargetOfMove)
                        .isPresent()
                && (!runsAnywhere(state, resource) || EndedHolds.isUnmonitored(state, resource));
    }

    /** Whether that answer counts as stopped on the node where the resource ran before the hold. */
    public static boolean hasLeft(ClusterState state, NodeRecord node, ResourceId resource) {
        return record(state, node, resource)
                        .filter(ResourceRecord::ranBeforeHold)
                        .isPresent()
                && state.facts().exclusive(resource)
                && runsAnywhere(state, resource);
    }

    /** Whether a missing agent means that the resource is stopped on the node. */
    public static boolean isStoppedWithoutAgent(ClusterState state, NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        return record == null
                || (record.awaitsFirstProbe() && !mayHaveArrived(state, node, resource))
                || hasLeft(state, node, resource);
    }

    /**
     * The marked record that remains when a refresh or a restart of Systole forgets the resource, if any.
     *
     * @param named whether an operator has named the node, which after the hold states that it is stopped there
     */
    static Optional<ResourceRecord> forgotten(ClusterState state, NodeRecord node, ResourceId resource, boolean named) {
        ResourceRecord record = record(state, node, resource).orElse(null);
        if (record == null) {
            return Optional.empty();
        }
        boolean ran = EndedHolds.isReplaceableByProbe(state, node, resource);
        if (record.ranBeforeHold() || (ran && EndedHolds.isHeld(state, resource))) {
            return Optional.of(record.doubted().withLast(record.last()));
        }
        boolean target = (record.isPossibleTargetOfMove() && !record.isStarting())
                || (History.saysOnlyStopped(node, resource) && isPossibleTarget(state, resource, record));
        return target && (EndedHolds.isHeld(state, resource) || (record.isPossibleTargetOfMove() && !named))
                ? Optional.of(ResourceRecord.unheard(record.agent()).withLast(record.last()))
                : Optional.empty();
    }

    /**
     * The node after a change that has deleted held resources. Each is probed once more where it was stopped, so that
     * it is stopped wherever it is. A probe that would lack its secret or its agent is omitted.
     */
    static NodeRecord afterDeletions(ClusterState before, ClusterState after, NodeRecord node) {
        NodeRecord earlier = before.node(node.node());
        NodeRecord next = node;
        for (var entry : earlier.resources().entrySet()) {
            ResourceId id = entry.getKey();
            if (node.online()
                    && after.facts().of(id).isEmpty()
                    && History.saysOnlyStopped(earlier, id)
                    && !entry.getValue().saidNotInstalled()
                    && EndedHolds.isHeld(before, id)) {
                Optional<Definition> definition = before.facts()
                        .definition(id)
                        .filter(old -> AgentTemplate.covers(node.agents(), old.agent())
                                && !old.parameters().containsValue(KeptSecrets.REFERENCE));
                if (definition.isPresent()) {
                    next = next.with(
                            id, ResourceRecord.unheard(definition.get().agent()).startedWith(definition.get()));
                }
            }
        }
        return next;
    }

    /** An enabled resource can be started by hand on any node that has its software. */
    static boolean isPossibleTarget(ClusterState state, ResourceId resource, ResourceRecord stopped) {
        return !stopped.saidNotInstalled()
                && state.facts()
                        .primitive(resource)
                        .filter(primitive -> primitive.targetRole() != TargetRole.STOPPED)
                        .isPresent();
    }

    private static Optional<ResourceRecord> record(ClusterState state, NodeRecord node, ResourceId resource) {
        return Optional.ofNullable(node.resources().get(resource))
                .filter(_ -> state.level() >= LogLevel.PROBES_AFTER_HOLDS);
    }

    private static boolean runsAnywhere(ClusterState state, ResourceId resource) {
        return state.nodes().values().stream()
                .filter(NodeRecord::online)
                .map(node -> node.resources().get(resource))
                .anyMatch(record -> record != null && record.runs());
    }
}
