package org.systole.launcher.deploy;

import java.util.regex.Pattern;

/** Recognizes failures that end when disk space, file descriptors or threads are available again. */
public final class Exhaustion {
    /** Java reports ENOSPC, EDQUOT, EMFILE and ENFILE only as text. The node runs in the C locale. */
    private static final Pattern MESSAGES = Pattern.compile("No space left on device|has no space for|[Qq]uota exceeded"
            + "|Too many open files|unable to create native thread");

    private Exhaustion() {}

    public static boolean explains(String failure) {
        return MESSAGES.matcher(failure).find();
    }
}
