package org.systole.api.cluster;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The state of the cluster, as this node knows it. The node registers this service; a plug-in gets it with
 * {@code @Reference}. Thread-safe. To be notified of changes, register a {@link ClusterListener}.
 */
@ProviderType
public interface ClusterStateService {
    /**
     * Returns the current state, without waiting for other nodes. While the node starts or shuts down, the result has
     * no quorum, no nodes and no resources, and its only problem gives the reason.
     */
    ClusterStatus status();

    /** Returns the problems of {@link #status} with their codes, followed by the acknowledged ones. */
    default List<ClusterProblem> problems() {
        return status().problems().stream()
                .map(cause -> new ClusterProblem("other", "warning", "", cause, "", false))
                .toList();
    }
}
