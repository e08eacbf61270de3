package org.systole.itests.acceptance;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What the client, the power switch and the kernel saw in one scenario. */
record Outcome(
        boolean recovered, Duration outage, List<String> fencings, boolean ranTwice, Optional<Throwable> failedStep) {
    /** The client's timeout. Shorter gaps also result from the host's load. */
    static final Duration SHORTEST_OUTAGE = Duration.ofMillis(500);

    Outcome(boolean recovered, Duration outage, List<String> fencings, boolean ranTwice) {
        this(recovered, outage, fencings, ranTwice, Optional.empty());
    }

    /** Two cells of a Markdown table: the outage in whole seconds, as it is one run, and the number of fencings. */
    String cells() {
        return verdict() + " | " + fencings.size();
    }

    private String verdict() {
        if (ranTwice) {
            return "**ran twice**";
        }
        if (failedStep.isPresent()) {
            return "**aborted**";
        }
        if (!recovered) {
            return "**needs an operator**";
        }
        return outage.compareTo(SHORTEST_OUTAGE) < 0
                ? "none"
                : String.format(Locale.ROOT, "%.0f s", outage.toMillis() / 1000.0);
    }
}
