package org.systole.core.node.plugin;

/** Lets a node's probes and starts go before work that is not urgent: until they have ended, within a limit. */
final class StartupDelay {
    static final long QUIET_MILLIS = 800;
    static final long LIMIT_MILLIS = 15_000;

    private Object seen;
    private long begunAt;
    private long changedAt;
    private boolean over;

    /** Once true, always true. {@code progress} is a value that changes whenever an operation begins or ends. */
    boolean isOver(Object progress, boolean operationsPending, long nowMillis) {
        if (over) {
            return true;
        }
        if (seen == null) {
            begunAt = nowMillis;
        }
        if (operationsPending || !progress.equals(seen)) {
            seen = progress;
            changedAt = nowMillis;
        }
        over = nowMillis - changedAt >= QUIET_MILLIS || nowMillis - begunAt >= LIMIT_MILLIS;
        return over;
    }
}
