package org.systole.core.controller.fencing;

/** Marks a startup fencing that follows a clean restart of a pair's last voter, and so is no sign of a loop. */
public final class CleanRestarts {
    /** Ends the reason of the peer's loss and of its fencing. */
    public static final String REASON_SUFFIX = ", after a clean restart of its peer";

    private CleanRestarts() {}

    public static boolean isMarked(String reason) {
        return reason.endsWith(REASON_SUFFIX);
    }
}
