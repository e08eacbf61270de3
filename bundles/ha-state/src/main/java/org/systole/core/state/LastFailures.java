package org.systole.core.state;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.systole.api.model.ResourceId;
import org.systole.cib.settings.Literals;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The last failed operation of each resource on one node. It outlives the operation history, which loses a failure when
 * the resource starts again. No rule reads it, so nodes of an earlier version can do without it. A plan reads
 * only the parameters of a failed start.
 */
public record LastFailures(SortedMap<ResourceId, OperationRecord> byResource) {
    public static final LastFailures NONE = new LastFailures(new TreeMap<>());

    /** After a failure with any other {@code on-fail}, a successful stop or start is not the end of its effects. */
    private static final Set<OnFail> RECOVERING = Set.of(OnFail.RESTART, OnFail.DEMOTE);

    private static final int RC_NOT_CONFIGURED = 6;

    public LastFailures {
        byResource = Collections.unmodifiableSortedMap(new TreeMap<>(byResource));
    }

    /** The id of the last failure in a resource's operation history. */
    public static String lineId(ResourceId resource) {
        return resource + "_last_failure_0";
    }

    /** The failures that these operation histories contain. A snapshot of an earlier version has no others. */
    public static LastFailures inHistories(Map<ResourceId, ResourceRecord> resources) {
        TreeMap<ResourceId, OperationRecord> found = new TreeMap<>();
        resources.forEach((id, record) ->
                Optional.ofNullable(record.history().get(lineId(id))).ifPresent(line -> found.put(id, line)));
        return new LastFailures(found);
    }

    public Optional<OperationRecord> of(ResourceId resource) {
        return Optional.ofNullable(byResource.get(resource));
    }

    public LastFailures with(ResourceId resource, OperationRecord failure) {
        TreeMap<ResourceId, OperationRecord> all = new TreeMap<>(byResource);
        all.put(resource, failure);
        return new LastFailures(all);
    }

    LastFailures without(BiPredicate<ResourceId, OperationRecord> which) {
        TreeMap<ResourceId, OperationRecord> all = new TreeMap<>(byResource);
        return all.entrySet().removeIf(e -> which.test(e.getKey(), e.getValue())) ? new LastFailures(all) : this;
    }

    /** The controller expires a failure by removing its fail count. */
    LastFailures afterRemovalOf(String attribute) {
        return without((resource, failure) -> failCountName(resource, failure).equals(attribute));
    }

    public LastFailures map(UnaryOperator<OperationRecord> function) {
        TreeMap<ResourceId, OperationRecord> all = new TreeMap<>(byResource);
        all.replaceAll((resource, failure) -> function.apply(failure));
        return new LastFailures(all);
    }

    private static String failCountName(ResourceId resource, OperationRecord failure) {
        return "fail-count-" + resource + "#" + failure.operation() + "_" + failure.intervalMillis();
    }

    /**
     * Returns the state to display at this cluster time, in seconds. A failed probe, and a failure that the cluster has
     * retried, have no fail count, so no entry of the log marks their expiry.
     */
    public static ClusterState withoutExpired(ClusterState state, long now) {
        ClusterState shown = state;
        for (NodeRecord node : state.nodes().values()) {
            LastFailures left = node.failures()
                    .without((resource, failure) -> !node.attributes().containsKey(failCountName(resource, failure))
                            && state.facts()
                                    .primitive(resource)
                                    .filter(primitive -> isOlderThanTimeout(primitive, failure, now))
                                    .isPresent());
            shown = left.equals(node.failures()) ? shown : shown.withNode(node.withFailures(left));
        }
        return shown;
    }

    private static boolean isOlderThanTimeout(Primitive primitive, OperationRecord failure, long now) {
        Duration timeout =
                Literals.duration(primitive.meta("failure-timeout", "0")).orElse(Duration.ZERO);
        return !timeout.isZero() && now - failure.at() >= timeout.toSeconds();
    }

    /** Whether the history still has a failure that has expired, and that the scheduler can do without. */
    public boolean isObsolete(ResourceId resource, ResourceRecord record, ResourceFacts facts) {
        OperationRecord failure = record.history().get(lineId(resource));
        OperationRecord last = record.history().get(resource + "_last_0");
        if (failure == null || last == null || byResource.containsKey(resource)) {
            return false;
        }
        // After a failed migrate_to, the stop of the source does not show that the target is idle.
        boolean recovered = last.call() > failure.call()
                && last.asExpected()
                && (last.operation().equals("start")
                        || (last.operation().equals("stop")
                                && !failure.operation().equals("migrate_to")));
        return recovered
                && failure.rc() != RC_NOT_CONFIGURED
                && facts.primitive(resource)
                        .map(p -> p.operation(failure.operation(), Duration.ofMillis(failure.intervalMillis())))
                        .filter(operation -> RECOVERING.contains(operation.onFail()))
                        .isPresent();
    }
}
