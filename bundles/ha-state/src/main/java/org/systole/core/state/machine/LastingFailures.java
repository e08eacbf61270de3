package org.systole.core.state.machine;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The failures that only an operator's cleanup or the end of their node clears: a failed stop, and a failure whose
 * {@code on-fail} keeps the resource down. A probe cannot replace them, because it may miss what a stop has left.
 */
public final class LastingFailures {

    private LastingFailures() {}

    /** Whether the resource has such a failure on the node, and has not been started there since. */
    public static boolean exist(ClusterState state, NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        if (record == null || record.runs() || record.history().isEmpty()) {
            return false;
        }
        String prefix = "fail-count-" + resource + "#";
        Stream<String> counted = node.attributes().subMap(prefix, prefix + Character.MAX_VALUE).keySet().stream()
                .map(name -> name.substring(prefix.length()));
        Stream<String> recorded =
                record.history().values().stream().filter(History::isFailure).map(LastingFailures::key);
        return Stream.concat(counted, recorded)
                .anyMatch(
                        key -> response(state.facts().primitive(resource), key).isLasting());
    }

    /**
     * Whether the history must keep an earlier failure in place of a new one, which has a line of its own too. A
     * start shows that the earlier one had expired.
     *
     * @param earlier null if there is none
     */
    static boolean outlasts(ClusterState state, ResourceId resource, OperationRecord earlier, OperationRecord later) {
        Optional<Primitive> primitive = state.facts().primitive(resource);
        return state.level() >= LogLevel.PROBES_AFTER_HOLDS
                && earlier != null
                && !Set.of("start", "migrate_from").contains(later.operation())
                && response(primitive, key(earlier)).outlasts(response(primitive, key(later)));
    }

    private static String key(OperationRecord line) {
        return line.operation() + "_" + line.intervalMillis();
    }

    /** A failed stop is the strictest, because the resource may still run, whatever its {@code on-fail} says. */
    private static OnFail response(Optional<Primitive> primitive, String operationKey) {
        int split = operationKey.lastIndexOf('_');
        if (split < 0 || !operationKey.substring(split + 1).matches("[0-9]{1,18}")) {
            return OnFail.RESTART;
        }
        String operation = operationKey.substring(0, split);
        Duration interval = Duration.ofMillis(Long.parseLong(operationKey.substring(split + 1)));
        return operation.equals("stop")
                ? OnFail.FENCE
                : primitive
                        .map(configured ->
                                configured.operation(operation, interval).onFail())
                        .orElse(OnFail.RESTART);
    }

    /** The record after its node has begun a new incarnation. An operation that was cut off may have had any effect. */
    static ResourceRecord kept(ResourceRecord record) {
        if (record.pending().isEmpty()) {
            return record;
        }
        Intent intent = record.pending().get().intent();
        if (!record.known().failed()) {
            return intent.activates() ? record.doubted() : record.withoutPending();
        }
        return record.withoutPending()
                .withKnown(intent.operation().equals("promote") ? Known.FAILED_PROMOTED : record.known());
    }
}
