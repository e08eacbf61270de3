package org.systole.core.state.machine;

import java.util.List;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * An operator may start, stop or move a resource by hand while it is unmanaged or in maintenance. When that hold ends,
 * its records are discarded, so it is probed on all nodes before anything starts or stops it. Failures that a probe
 * cannot replace stay. A probe in progress may have looked too early, so it is repeated.
 */
final class EndedHolds {
    private static final String MAINTENANCE = "maintenance";

    private final ClusterState state;
    private final List<NodeRecord> nodesInMaintenance;

    private EndedHolds(ClusterState state) {
        this.state = state;
        this.nodesInMaintenance = state.nodes().values().stream()
                .filter(node -> isInMaintenance(state, node))
                .toList();
    }

    static ClusterState settled(ClusterState before, ClusterState after) {
        if (before.level() < LogLevel.PROBES_AFTER_HOLDS
                || (after.resolvesLike(before) && !changesHeldNode(before, after))) {
            return after;
        }
        EndedHolds earlier = new EndedHolds(before);
        EndedHolds now = new EndedHolds(after);
        return earlier.holdsAny()
                ? after.mapNodes(node -> MovesByHand.afterDeletions(before, after, now.released(node, earlier)))
                : after;
    }

    /** A node also stops holding a resource when it is fenced or rebooted, or a probe finds that resource stopped. */
    @SuppressWarnings("ReferenceEquality") // an entry keeps the records of the nodes that it does not concern
    private static boolean changesHeldNode(ClusterState before, ClusterState after) {
        return before.nodes().values().stream()
                .filter(node -> node != after.nodes().get(node.node()))
                .anyMatch(node -> isInMaintenance(before, node));
    }

    static boolean isInMaintenance(ClusterState state, NodeRecord node) {
        return NodeAttributes.isTrue(state, node.node(), MAINTENANCE);
    }

    private boolean holdsAny() {
        return state.options().maintenance()
                || !nodesInMaintenance.isEmpty()
                || state.view().resources().stream()
                        .flatMap(Resource::primitives)
                        .anyMatch(primitive -> isUnmanaged(primitive.id()));
    }

    private NodeRecord released(NodeRecord node, EndedHolds earlier) {
        NodeRecord next = node;
        for (var entry : node.resources().entrySet()) {
            ResourceId resource = entry.getKey();
            ResourceRecord record = entry.getValue();
            if (node.online() && isReleased(resource, node, earlier)) {
                if (record.isProbing()) {
                    next = next.with(resource, record.withOutdatedProbe());
                } else if (History.saysOnlyStopped(node, resource)) {
                    next = unprobed(state, next, resource);
                } else if (earlier.holds(resource, node) && isReplaceableByProbe(state, node, resource)) {
                    next = next.with(resource, record.doubted().withLast(record.last()));
                }
            }
        }
        return next;
    }

    /**
     * Has a stopped resource probed again. On a node in maintenance, the probe may well fail, and no stop could follow.
     * That would block the resource everywhere, so only a probe that finds it running counts there. A lasting
     * failure keeps its history, because only a cleanup may end it.
     */
    static NodeRecord unprobed(ClusterState state, NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        boolean possibleTarget = MovesByHand.isPossibleTarget(state, resource, record);
        IntentId mark = possibleTarget ? record.last() : IntentId.NONE;
        if (LastingFailures.exist(state, node, resource)) {
            return node.with(resource, record.withKnown(Known.UNKNOWN).withLast(mark));
        }
        if (isInMaintenance(state, node)) {
            return node.with(resource, record.awaitingOptionalProbe().withLast(mark));
        }
        return possibleTarget
                ? node.with(resource, ResourceRecord.unheard(record.agent()).withLast(mark))
                : node.without(resource);
    }

    static boolean isHeld(ClusterState state, ResourceId resource) {
        return new EndedHolds(state).holds(resource);
    }

    static boolean isUnmonitored(ClusterState state, ResourceId resource) {
        return new EndedHolds(state).isUnmonitored(resource);
    }

    /**
     * A resource that runs, or that a monitor has found stopped, has left nothing that a probe could miss. A promotable
     * one keeps its record, because a plan that does not know the roles may begin to swap them.
     */
    static boolean isReplaceableByProbe(ClusterState state, NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        return record.pending().isEmpty()
                && !record.isFenceDevice()
                && state.facts()
                        .primitive(resource)
                        .filter(primitive -> !primitive.promotable())
                        .isPresent()
                && (record.runs() || (record.monitorFoundStopped() && !LastingFailures.exist(state, node, resource)));
    }

    /** A resource that is managed again is also probed on the nodes that stay in maintenance. */
    private boolean isReleased(ResourceId resource, NodeRecord node, EndedHolds earlier) {
        return !holds(resource) && (earlier.holds(resource) || (earlier.holds(node) && !holds(node)));
    }

    private boolean holds(ResourceId resource, NodeRecord node) {
        return state.options().maintenance() || isUnmanaged(resource) || holds(node);
    }

    private boolean holds(NodeRecord node) {
        return nodesInMaintenance.stream().anyMatch(held -> held.node().equals(node.node()));
    }

    private boolean holds(ResourceId resource) {
        return isUnmanaged(resource) || isUnmonitored(resource);
    }

    private boolean isUnmonitored(ResourceId resource) {
        return state.options().maintenance()
                || state.facts()
                        .primitive(resource)
                        .filter(Primitive::maintenance)
                        .isPresent()
                || nodesInMaintenance.stream().anyMatch(held -> mayRun(resource, held));
    }

    private boolean isUnmanaged(ResourceId resource) {
        return state.facts()
                .primitive(resource)
                .filter(primitive -> !primitive.managed() || primitive.maintenance())
                .isPresent();
    }

    private static boolean mayRun(ResourceId resource, NodeRecord node) {
        ResourceRecord record = node.resources().get(resource);
        return record != null && record.mayRun() && !record.awaitsProbeDespiteHistory();
    }
}
