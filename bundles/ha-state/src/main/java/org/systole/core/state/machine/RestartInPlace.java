package org.systole.core.state.machine;

import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * A resource restarts on its node without waiting for the fencing of a node where it was certainly stopped. That node
 * starts only what the log has ordered or what it was running, so the restart is as safe as the resource's running on
 * would have been.
 */
public final class RestartInPlace {
    /** A restart may have begun just before the other node was declared lost. */
    private static final long BEFORE_LOSS_SECONDS = 60;

    private RestartInPlace() {}

    /** Whether the resource may start on the node although the other one is unclean. */
    public static boolean ignores(ClusterState state, ResourceId resource, NodeId node, NodeId unclean) {
        NodeRecord other = state.node(unclean);
        if (other.life() != Life.UNCLEAN || UnrecordedActivity.isPossible(state, unclean)) {
            return false;
        }
        ResourceRecord there = other.resources().get(resource);
        ResourceRecord here = state.node(node).resources().get(resource);
        return there != null
                && there.certainlyInactive()
                && there.pending().isEmpty()
                && here != null
                && state.fencing()
                        .demand(unclean)
                        .filter(demand -> here.mayRun() || wasStoppedSince(here, demand.since() - BEFORE_LOSS_SECONDS))
                        .isPresent();
    }

    private static boolean wasStoppedSince(ResourceRecord record, long seconds) {
        return record.history().values().stream()
                .anyMatch(line -> line.operation().equals("stop")
                        && line.asExpected()
                        && line.intent().equals(record.last())
                        && line.at() >= seconds);
    }
}
