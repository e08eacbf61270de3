package org.systole.core.node.plugin;

import java.util.function.BooleanSupplier;

/** Lets a node's probes and starts go before work that is not urgent: until they have ended, within a limit. */
public final class StartupDelay {
    static final long QUIET_MILLIS = 800;
    static final long BUSY_QUIET_MILLIS = 2800;
    static final long LIMIT_MILLIS = 15_000;

    private final BooleanSupplier machineBusy;
    private final long limitMillis;
    private Object seen;
    private long begunAt;
    private long changedAt;
    private boolean over;

    /** On a busy machine, a pause between two operations does not show that the start has ended. */
    StartupDelay(BooleanSupplier machineBusy) {
        this(machineBusy, LIMIT_MILLIS);
    }

    private StartupDelay(BooleanSupplier machineBusy, long limitMillis) {
        this.machineBusy = machineBusy;
        this.limitMillis = limitMillis;
    }

    /** Ends at the first pause, whatever the machine's load. The callers limit the wait themselves. */
    public static StartupDelay untilFirstPause() {
        return new StartupDelay(() -> false, Long.MAX_VALUE);
    }

    /** Once true, always true. {@code progress} is a value that changes whenever an operation begins or ends. */
    public synchronized boolean isOver(Object progress, boolean operationsPending, long nowMillis) {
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
        long quietMillis = machineBusy.getAsBoolean() ? BUSY_QUIET_MILLIS : QUIET_MILLIS;
        over = nowMillis - changedAt >= quietMillis || nowMillis - begunAt >= limitMillis;
        return over;
    }
}
