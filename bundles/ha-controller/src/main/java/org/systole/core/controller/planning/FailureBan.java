package org.systole.core.controller.planning;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.LastingFailures;
import org.systole.core.state.machine.RestartInPlace;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Plan;
import org.systole.policy.state.FailCounts;

/**
 * Failures that keep a resource from a node, and that the cluster may clear by itself.
 *
 * @param resource by its ID in the operation history
 * @param record what the state has of the resource on that node
 * @param failedAt the cluster time of the last failure, in seconds
 */
record FailureBan(ResourceId resource, NodeId node, ResourceRecord record, long failedAt) {
    private static final String FAIL_COUNT = "fail-count-";

    /** The bans in a plan that was made for this state. */
    static List<FailureBan> of(Plan plan, ClusterState state) {
        return plan.reasons().stream()
                .filter(reason ->
                        reason.rule().equals("FAIL-COUNT") && reason.object().startsWith(FAIL_COUNT))
                .flatMap(reason -> of(
                        state,
                        new ResourceId(reason.object().substring(FAIL_COUNT.length())),
                        state.node(new NodeId(reason.node())))
                        .stream())
                .distinct()
                .toList();
    }

    private static Optional<FailureBan> of(ClusterState state, ResourceId resource, NodeRecord node) {
        ResourceRecord record = node.resources().get(resource);
        Optional<Primitive> primitive = state.view().primitive(resource).filter(p -> p.managed() && !p.maintenance());
        if (primitive.isEmpty()
                || !node.online()
                || record == null
                || !record.certainlyInactive()
                || record.pending().isPresent()
                || record.lockedSince() > 0
                || LastingFailures.exist(state, node, resource)) {
            return Optional.empty();
        }
        FailCounts counts = FailCounts.of(node.attributes(), resource.value(), false);
        Optional<OperationRecord> failure = lastFailure(record);
        // A fatal error bans a resource from all nodes, but is cleared where it happened.
        return counts.count() == 0 && failure.isEmpty()
                ? Optional.empty()
                : Optional.of(new FailureBan(
                        resource,
                        node.node(),
                        record,
                        Math.max(counts.last(), failure.map(OperationRecord::at).orElse(0L))));
    }

    private static Optional<OperationRecord> lastFailure(ResourceRecord record) {
        return failures(record).max(Comparator.comparingLong(OperationRecord::call));
    }

    private static Stream<OperationRecord> failures(ResourceRecord record) {
        return record.history().values().stream()
                .filter(line -> !line.asExpected() && !line.operation().equals("notify"));
    }

    /** Whether nothing has happened to the resource on that node since. */
    boolean isCurrent(ClusterState state) {
        return state.node(node).online()
                && record.equals(state.node(node).resources().get(resource));
    }

    /** A cleanup, unless that would erase the stop which allows a {@link RestartInPlace}. */
    Entry clearing(ClusterState state, long at) {
        List<Entry.SetAttribute> counts = state.node(node).attributes().keySet().stream()
                .filter(name -> counts(name, resource.value()))
                .map(name -> new Entry.SetAttribute(node, name, Optional.empty(), at))
                .toList();
        boolean inPlace = state.fencing().demands().keySet().stream()
                .anyMatch(unclean -> RestartInPlace.ignores(state, resource, node, unclean));
        return inPlace && !counts.isEmpty()
                ? new Entry.SetAttributes(counts, at)
                : new Entry.CleanUp(resource, Optional.of(node), at, true);
    }

    /** The last failure, with the agent's reason. */
    String describe() {
        return lastFailure(record)
                .map(line -> "the " + line.operation() + " of " + resource + " failed on " + node + " ("
                        + (line.reason().isBlank() ? "exit code " + line.rc() : line.reason()) + ")")
                .orElse(resource + " has reached its migration-threshold on " + node);
    }

    /** Whether the node attribute records failures of the resource. */
    static boolean counts(String attribute, String resource) {
        return Stream.of("fail-count-", "last-failure-")
                .map(kind -> kind + resource)
                .anyMatch(name -> attribute.equals(name) || attribute.startsWith(name + "#"));
    }
}
