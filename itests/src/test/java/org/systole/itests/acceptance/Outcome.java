package org.systole.itests.acceptance;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What the client, the power switch and the kernel saw in one scenario. */
record Outcome(boolean recovered, Duration outage, List<String> fencings, boolean ranTwice) {
    /** The client's timeout. Shorter gaps also result from the host's load. */
    static final Duration SHORTEST_OUTAGE = Duration.ofMillis(500);

    boolean recoveredSafely() {
        return recovered && !ranTwice;
    }

    /** Two cells of a Markdown table: the outage and the number of fencings. */
    String cells() {
        return verdict() + " | " + fencings.size();
    }

    private String verdict() {
        if (ranTwice) {
            return "**ran twice**";
        }
        if (!recovered) {
            return "**needs an operator**";
        }
        return outage.compareTo(SHORTEST_OUTAGE) < 0
                ? "none"
                : String.format(Locale.ROOT, "%.1f s", outage.toMillis() / 1000.0);
    }
}
