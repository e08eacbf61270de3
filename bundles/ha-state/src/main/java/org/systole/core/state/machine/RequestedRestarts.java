package org.systole.core.state.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceFacts;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.state.RestartPhase;

/**
 * Records an operator's restart as a {@link RestartPhase} of each active instance, and advances it with the records of
 * that instance. Nothing depends on the caller or on the coordinator that accepted the request.
 */
public final class RequestedRestarts {
    private RequestedRestarts() {}

    /** The entry that restarts the resource's active instances, on one node or on all; empty if there are none. */
    public static Optional<Entry> entry(ClusterState state, ResourceId resource, Optional<NodeId> only, long at) {
        List<ResourceId> members = state.view().resource(resource).stream()
                .flatMap(Resource::primitives)
                .map(Resource::id)
                .toList();
        List<Entry.SetAttribute> marks = marks(state, members, only, at);
        return marks.isEmpty() ? Optional.empty() : Optional.of(new Entry.SetAttributes(marks, at));
    }

    /** The attributes that restart the active instances of these primitives. */
    static List<Entry.SetAttribute> marks(
            ClusterState state, List<ResourceId> members, Optional<NodeId> only, long at) {
        return state.nodes().values().stream()
                .filter(node -> node.online() && only.map(node.node()::equals).orElse(true))
                .flatMap(node -> node.resources().keySet().stream()
                        .filter(id -> isActive(node.resources().get(id)))
                        .filter(id -> members.stream()
                                .anyMatch(member -> state.facts().sameResource(member, id)))
                        .map(id -> new Entry.SetAttribute(
                                node.node(), RestartPhase.attribute(id), Optional.of(RestartPhase.STOP.name()), at)))
                .toList();
    }

    /** Whether the entry requests a restart. */
    public static boolean isRequest(Entry entry) {
        return switch (entry) {
            case Entry.SetAttributes set ->
                set.all().stream().anyMatch(one -> one.name().startsWith(RestartPhase.PREFIX));
            case Entry.StoreFile store -> !store.update().restarted().isEmpty();
            default -> false;
        };
    }

    /** The state after any entry, with the phases that follow from it. */
    static ClusterState settled(ClusterState state) {
        ClusterState next = state;
        for (NodeRecord node : state.nodes().values()) {
            for (Map.Entry<ResourceId, RestartPhase> restart :
                    RestartPhase.among(node.attributes()).entrySet()) {
                ResourceId id = restart.getKey();
                Optional<RestartPhase> phase = next(state, node, id, restart.getValue());
                if (!phase.equals(Optional.of(restart.getValue())) && state.level() >= LogLevel.REQUESTED_RESTARTS) {
                    next = next.withNode(next.node(node.node())
                            .withAttribute(RestartPhase.attribute(id), phase.map(RestartPhase::name)));
                }
            }
        }
        return next;
    }

    private static Optional<RestartPhase> next(ClusterState state, NodeRecord node, ResourceId id, RestartPhase phase) {
        ResourceRecord record = node.resources().get(id);
        if (isActive(record)) {
            // After a failed stop, on-fail decides. The request must not repeat the stop.
            return Optional.of(phase).filter(_ -> phase == RestartPhase.STOP && !hasFailedToStop(id, record));
        }
        boolean wanted = state.facts()
                .primitive(id)
                .filter(primitive -> !primitive.meta("target-role", "").equalsIgnoreCase("Stopped"))
                .isPresent();
        return Optional.of(RestartPhase.START).filter(_ -> wanted && !hasStartedElsewhere(state, id));
    }

    private static boolean isActive(ResourceRecord record) {
        return record != null && (record.mayRun() || record.isStarting());
    }

    private static boolean hasFailedToStop(ResourceId id, ResourceRecord record) {
        OperationRecord last = record.history().get(id + "_last_0");
        return record.pending().isEmpty() && last != null && last.operation().equals("stop") && !last.asExpected();
    }

    /** The instances of an anonymous clone share their ID, so nothing shows that one has replaced another. */
    private static boolean hasStartedElsewhere(ClusterState state, ResourceId id) {
        boolean shared = !state.facts().exclusive(id)
                && state.facts().of(id).filter(ResourceFacts.Fact::anonymous).isPresent();
        return !shared
                && state.nodes().values().stream()
                        .map(node -> node.resources().get(id))
                        .anyMatch(record -> record != null && (record.runs() || record.isStarting()));
    }
}
