package org.systole.core.model;

import java.util.Locale;

/** The types of events. Snapshots store the names, and clients rely on the keys. */
public enum EventType {
    CLUSTER_COORDINATOR_CHANGED,
    CLUSTER_MAINTENANCE_CHANGED,
    CONFIG_CHANGED,
    NODE_ONLINE,
    NODE_LOST,
    NODE_LEFT,
    NODE_CHANGED,
    RESOURCE_STARTED,
    RESOURCE_STOPPED,
    RESOURCE_MOVED,
    RESOURCE_FAILED,
    RESOURCE_CHANGED,
    FENCING_STARTED,
    FENCING_CONFIRMED,
    FENCING_FAILED,
    DRILL_PASSED,
    DRILL_FAILED,

    // Each node finds the following for itself, so they are in no journal.
    CLUSTER_QUORUM_LOST,
    CLUSTER_QUORUM_REGAINED,
    CLUSTER_HEALTH_CHANGED,
    CLUSTER_PROBLEM_RAISED,
    CLUSTER_PROBLEM_CLEARED,
    EVENTS_MISSED;

    private final String key = "org.systole." + name().toLowerCase(Locale.ROOT).replace('_', '.');

    /** Such as {@code org.systole.node.lost}. */
    public String key() {
        return key;
    }
}
