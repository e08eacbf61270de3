package org.systole.core.state.machine;

import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * What "not installed", or a missing agent, means after a hold, during which an operator may have moved the resource.
 * That depends on whether it is found elsewhere. {@link EndedHolds} marks the records that these rules apply to.
 */
public final class MovesByHand {
    private MovesByHand() {}

    /** Whether that answer leaves open that the resource runs on a node where it was stopped before the hold. */
    public static boolean mayHaveArrived(ClusterState state, NodeRecord node, ResourceId resource) {
        return record(state, node, resource)
                        .filter(ResourceRecord::isPossibleTargetOfMove)
                        .isPresent()
                && (!runsAnywhere(state, resource) || EndedHolds.isUnmonitored(state, resource))
                && prerequisites(state, resource).noneMatch(node::certainlyInactive);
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

    /** The marked record that remains when a refresh or a restart of Systole forgets the resource, if any. */
    static Optional<ResourceRecord> forgotten(ClusterState state, NodeRecord node, ResourceId resource) {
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
        return target && EndedHolds.isHeld(state, resource)
                ? Optional.of(ResourceRecord.unheard(record.agent()).withLast(record.last()))
                : Optional.empty();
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

    /** The primitives that must run on the same node. One of them may provide the software, as a mount does. */
    private static Stream<ResourceId> prerequisites(ClusterState state, ResourceId resource) {
        Optional<Element> group = state.facts().group(resource.value());
        Stream<ResourceId> earlierMembers = group.stream()
                .flatMap(members -> members.children("primitive"))
                .map(member -> new ResourceId(member.id()))
                .takeWhile(member -> !member.equals(resource));
        String top = group.map(Element::id).orElse(resource.value());
        Stream<ResourceId> primaries = state.view().colocations().stream()
                .filter(colocation -> colocation.mandatory()
                        && (colocation.dependent().equals(resource)
                                || colocation.dependent().value().equals(top)))
                .flatMap(colocation -> state.view().resource(colocation.primary()).stream())
                .flatMap(Resource::primitives)
                .map(Primitive::id);
        return Stream.concat(earlierMembers, primaries);
    }
}
