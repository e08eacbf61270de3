package org.systole.core.controller.forecast;

import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;

/** What a forecast assumes of fence devices. */
final class AssumedDevices {
    private AssumedDevices() {}

    /** A fencing succeeds, unless it has already failed. A worker that is only being declared is expected to join. */
    static boolean canFence(ClusterState now, NodeId target) {
        return now.nodes().containsKey(target)
                && now.fencing().demand(target).stream().allMatch(demand -> demand.tries() == 0);
    }
}
