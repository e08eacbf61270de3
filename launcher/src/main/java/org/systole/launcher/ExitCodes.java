package org.systole.launcher;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.systole.launcher.deploy.Exhaustion;
import org.systole.support.DiskSpace;

/** Lets the service manager restart a node whose failure ends by itself. */
final class ExitCodes {
    private static final int UNAVAILABLE = 69;

    private ExitCodes() {}

    /** As {@link #of(int, String)}, but also asks the node's file systems, because many failures hide their cause. */
    static int of(int code, String reason, Path base) {
        boolean full = isPermanent(code)
                && Stream.of("var", "var/raft", "run").map(base::resolve).anyMatch(DiskSpace::isFull);
        return full ? FatalErrorHandler.EXIT_CODE : of(code, reason);
    }

    /** Replaces the code of a failure by one that systemd retries, if the reason is a lack of space or descriptors. */
    static int of(int code, String reason) {
        return isPermanent(code) && reason != null && Exhaustion.explains(reason) ? FatalErrorHandler.EXIT_CODE : code;
    }

    private static boolean isPermanent(int code) {
        return code == UNAVAILABLE || code == Refusal.SOFTWARE || code == Refusal.CANNOT_CREATE;
    }
}
