package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.rule.Score;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.policy.state.FailCounts;

/**
 * Counts the failures of a resource that follow each other closely, in a transient attribute of the node. A
 * fail count cannot tell a crash loop from a few failures in a year.
 */
public final class CrashLoops {
    /** A resource that has run for this long, and for three of its monitor's intervals, has recovered. */
    private static final long STABLE_SECONDS = 600;

    private CrashLoops() {}

    /** The node after a monitor, or a start that may be repeated, has failed, and before that failure is counted. */
    static NodeRecord afterFailure(NodeRecord node, Entry.Result result, long at) {
        String name = FailCounts.inARowAttribute(result.resource());
        if (!hasFailedWithin(
                node, result.resource(), Math.max(STABLE_SECONDS, 3 * result.intervalMillis() / 1000), at)) {
            return node.withAttribute(name, Optional.empty());
        }
        int before = Math.max(1, Score.of(node.attributes().getOrDefault(name, "1"), 1));
        return node.withAttribute(name, Optional.of(String.valueOf(Score.add(before, 1))));
    }

    /** The node after a healthy resource has been stopped. One that had recovered may start there again. */
    static NodeRecord afterStop(NodeRecord node, ResourceId resource, long at) {
        String name = FailCounts.inARowAttribute(resource);
        return node.attributes().containsKey(name) && !hasFailedWithin(node, resource, STABLE_SECONDS, at)
                ? node.withAttribute(name, Optional.empty())
                : node;
    }

    private static boolean hasFailedWithin(NodeRecord node, ResourceId resource, long seconds, long at) {
        FailCounts counts = FailCounts.of(node.attributes(), resource.value(), false);
        return counts.count() > 0 && at - counts.last() < seconds;
    }

    /** The crash loops whose last failure is recent at this cluster time, in seconds. */
    public static List<Problem> problems(ClusterState state, long at) {
        List<Problem> problems = new ArrayList<>();
        for (NodeRecord node : state.nodes().values()) {
            for (ResourceId resource : FailCounts.crashLoops(node.attributes()).keySet()) {
                if (state.facts().of(resource).isPresent() && hasFailedWithin(node, resource, STABLE_SECONDS, at)) {
                    problems.add(ProblemCode.RESOURCE_CRASHING.of(
                            InstanceIds.withoutNumber(resource.value()),
                            resource + " has failed at least " + FailCounts.CRASH_LOOP + " times in a row on "
                                    + node.node()));
                }
            }
        }
        return problems;
    }
}
