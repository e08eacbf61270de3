package org.systole.notify.webhook;

import org.systole.api.notify.ClusterEvent;

/** How soon somebody has to look. */
final class Severity {
    private Severity() {}

    static String of(ClusterEvent event) {
        return switch (event.kind()) {
            case PROBLEM_RAISED -> event.details().getOrDefault("severity", "warning");
            case NODE_LOST, FENCING_FAILED, QUORUM_LOST, RESOURCE_BLOCKED -> "critical";
            case NODE_FENCED, NETWORK_LOST, RESOURCE_FAILED -> "warning";
            default -> "info"; // later versions know more kinds
        };
    }
}
