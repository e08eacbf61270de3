package org.systole.core.executor;

import java.io.IOException;
import java.nio.channels.Pipe;
import java.util.regex.Pattern;

/** Recognizes a failed monitor that says nothing about its resource, because this process could not run it. */
final class ProcessExhaustion {
    static final String OUT_OF_THREADS = "because the node is out of threads or memory";

    /** Java's text for EAGAIN, ENOMEM, ENFILE and EMFILE at the start of a program. */
    private static final Pattern LAUNCH_FAILURE = Pattern.compile("Cannot run program .*error[=:] ?(11|12|23|24)\\b");

    private ProcessExhaustion() {}

    static boolean explains(String reason) {
        return reason.contains(OUT_OF_THREADS) || LAUNCH_FAILURE.matcher(reason).find() || lacksDescriptors();
    }

    /** An agent that cannot open a file below /proc may report that as a missing process or mount. */
    private static boolean lacksDescriptors() {
        try {
            Pipe pipe = Pipe.open();
            pipe.sink().close();
            pipe.source().close();
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
