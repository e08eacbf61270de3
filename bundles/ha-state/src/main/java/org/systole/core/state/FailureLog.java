package org.systole.core.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.operation.OperationRecord;

/**
 * The failed operations of the cluster, oldest first. Unlike {@link LastFailures}, they outlast a cleanup and their
 * node. Only displays read them.
 *
 * @param risks the latest report of each resource that its data may be damaged, oldest first. Failures do not displace
 *     them, and their number is the index of their entry in the Raft log.
 */
public record FailureLog(List<Failure> all, List<Failure> risks) {
    public static final FailureLog NONE = new FailureLog(List.of(), List.of());
    public static final int MAX_FAILURES = 200;
    public static final int MAX_REASON_CHARACTERS = 400;

    /** Twice the servers of the largest supported file system. */
    private static final int MAX_RISKS = 2048;

    public FailureLog {
        all = List.copyOf(all);
        risks = List.copyOf(risks);
    }

    /**
     * One failed operation.
     *
     * @param call its number among all operations of the cluster
     * @param at cluster time in seconds
     */
    public record Failure(
            long call,
            long at,
            NodeId node,
            ResourceId resource,
            String operation,
            OperationRecord.Ended status,
            int rc,
            long tookMillis,
            String reason) {

        /** The node has masked the secrets in the reason before it submitted the result. */
        public static Failure of(NodeId node, ResourceId resource, OperationRecord line) {
            return new Failure(
                    line.call(),
                    line.at(),
                    node,
                    resource,
                    line.operation(),
                    line.status(),
                    line.rc(),
                    line.tookMillis(),
                    shortened(line.reason()));
        }

        public static Failure of(long index, Entry.Results entry, Entry.Result result) {
            return new Failure(
                    index,
                    entry.at(),
                    entry.node(),
                    result.resource(),
                    result.operation(),
                    result.ended(),
                    result.rc(),
                    result.tookMillis(),
                    shortened(result.reason()));
        }

        private static String shortened(String reason) {
            return reason.codePointCount(0, reason.length()) > MAX_REASON_CHARACTERS
                    ? reason.substring(0, reason.offsetByCodePoints(0, MAX_REASON_CHARACTERS)) + "..."
                    : reason;
        }
    }

    /** At the limit, the resource with the most failures loses its oldest, so a crash loop displaces only its own. */
    public FailureLog with(Failure failure) {
        List<Failure> next = new ArrayList<>(all);
        next.add(failure);
        if (next.size() > MAX_FAILURES) {
            Map<ResourceId, Integer> counts = new TreeMap<>();
            next.forEach(one -> counts.merge(one.resource(), 1, Integer::sum));
            int most = Collections.max(counts.values());
            next.remove(next.stream()
                    .filter(one -> counts.get(one.resource()) == most)
                    .findFirst()
                    .orElseThrow());
        }
        return new FailureLog(next, risks);
    }

    public FailureLog withRisk(Failure risk) {
        List<Failure> next = new ArrayList<>(risks);
        next.removeIf(earlier -> earlier.resource().equals(risk.resource()));
        next.add(risk);
        return new FailureLog(all, next.subList(Math.max(0, next.size() - MAX_RISKS), next.size()));
    }

    public FailureLog only(Predicate<Failure> kept) {
        return new FailureLog(
                all.stream().filter(kept).toList(), risks.stream().filter(kept).toList());
    }
}
