package org.systole.launcher;

import org.systole.launcher.deploy.Exhaustion;

/** Lets the service manager restart a node whose failure ends by itself. */
final class ExitCodes {
    private static final int UNAVAILABLE = 69;

    private ExitCodes() {}

    /** Replaces the code of a failure by one that systemd retries, if the reason is a lack of space or descriptors. */
    static int of(int code, String reason) {
        boolean permanent = code == UNAVAILABLE || code == Refusal.SOFTWARE || code == Refusal.CANNOT_CREATE;
        return permanent && reason != null && Exhaustion.explains(reason) ? FatalErrorHandler.EXIT_CODE : code;
    }
}
