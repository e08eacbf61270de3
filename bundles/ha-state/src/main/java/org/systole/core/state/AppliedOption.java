package org.systole.core.state;

/**
 * The cluster options that affect how entries are applied. Until every node has {@link LogLevel#RESOLVED_OPTIONS} they
 * are read as the older nodes read them, so that all nodes reach the same state.
 */
enum AppliedOption {
    FENCING_ENABLED("stonith-enabled", true),
    STARTUP_FENCING("startup-fencing", true),
    MAINTENANCE_MODE("maintenance-mode", false),
    SHUTDOWN_LOCK("shutdown-lock", false),
    START_FAILURE_IS_FATAL("start-failure-is-fatal", true);

    private final String optionName;
    private final boolean byDefault;

    AppliedOption(String optionName, boolean byDefault) {
        this.optionName = optionName;
        this.byDefault = byDefault;
    }

    /** The name that older nodes know. */
    String optionName() {
        return optionName;
    }

    /** The value by which the next entry is applied. */
    boolean in(ClusterState state) {
        return state.level() >= LogLevel.RESOLVED_OPTIONS ? resolved(state) : legacy(state);
    }

    boolean resolved(ClusterState state) {
        return state.options().truth(optionName, byDefault);
    }

    boolean legacy(ClusterState state) {
        return new LegacyOptions(state.configuration()).isTrue(optionName, byDefault);
    }
}
