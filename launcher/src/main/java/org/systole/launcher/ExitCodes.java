package org.systole.launcher;

import java.util.regex.Pattern;

/** Lets the service manager restart a node whose failure ends by itself. */
final class ExitCodes {
    /** Java reports ENOSPC, EDQUOT, EMFILE and ENFILE only as text. The node runs in the C locale. */
    private static final Pattern EXHAUSTION =
            Pattern.compile("No space left on device|has no space for|[Qq]uota exceeded|Too many open files");

    private static final int UNAVAILABLE = 69;

    private ExitCodes() {}

    /** Replaces the code of a failure by one that systemd retries, if the reason is a lack of space or descriptors. */
    static int of(int code, String reason) {
        boolean permanent = code == UNAVAILABLE || code == Refusal.SOFTWARE || code == Refusal.CANNOT_CREATE;
        return permanent && reason != null && EXHAUSTION.matcher(reason).find() ? FatalErrorHandler.EXIT_CODE : code;
    }
}
