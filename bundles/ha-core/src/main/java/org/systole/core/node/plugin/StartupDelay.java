package org.systole.core.node.plugin;

import java.util.function.BooleanSupplier;

/** Lets a node's probes and starts go before work that is not urgent: until the log is quiet, within a limit. */
final class StartupDelay {
    static final long QUIET_MILLIS = 800;
    static final long LIMIT_MILLIS = 5000;

    private Object seen;
    private long begunAt;
    private long changedAt;
    private boolean over;

    /**
     * Once true, always true.
     *
     * @param progress a value that changes while the cluster is busy
     * @param pending whether operations are running, which change nothing until they end
     */
    boolean isOver(Object progress, BooleanSupplier pending, long nowMillis) {
        if (over) {
            return true;
        }
        if (seen == null) {
            begunAt = nowMillis;
        }
        if (!progress.equals(seen) || pending.getAsBoolean()) {
            seen = progress;
            changedAt = nowMillis;
        }
        over = nowMillis - changedAt >= QUIET_MILLIS || nowMillis - begunAt >= LIMIT_MILLIS;
        return over;
    }
}
