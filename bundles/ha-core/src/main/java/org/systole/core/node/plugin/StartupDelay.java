package org.systole.core.node.plugin;

/** Lets a node's probes and starts go before work that is not urgent: until the log is quiet, within a limit. */
final class StartupDelay {
    static final long QUIET_MILLIS = 800;
    static final long LIMIT_MILLIS = 5000;

    private Object seen;
    private long begunAt;
    private long changedAt;
    private boolean over;

    /** Once true, always true. {@code progress} is a value that changes while the cluster is busy. */
    boolean isOver(Object progress, long nowMillis) {
        if (over) {
            return true;
        }
        if (seen == null) {
            begunAt = nowMillis;
        }
        if (!progress.equals(seen)) {
            seen = progress;
            changedAt = nowMillis;
        }
        over = nowMillis - changedAt >= QUIET_MILLIS || nowMillis - begunAt >= LIMIT_MILLIS;
        return over;
    }
}
