package org.systole.core.command.procedure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.systole.core.command.session.Session;
import org.systole.core.command.session.Terminal;
import org.systole.core.command.words.UsageError;

/** The command of {@code --check}. The caller's process runs it; the node never learns what it is. */
final class DrillCheck {
    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

    /** The caller's process enforces the limit. If it exceeds that by this much, it is frozen. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Session session;
    private final Duration limit;
    private long lastSuccess;
    private boolean failing;
    private Duration longestGap = Duration.ZERO;

    private DrillCheck(Session session, Duration limit) {
        this.session = session;
        this.lastSuccess = session.nanoTime();
        this.limit = limit;
    }

    /** Empty without {@code --check}. Runs nothing yet. */
    static Optional<DrillCheck> of(Session session) throws UsageError {
        Duration limit = session.words().seconds("check-timeout", DEFAULT_LIMIT);
        if (!session.words().has("check")) {
            if (session.words().has("check-timeout")) {
                throw new UsageError("--check-timeout needs --check");
            }
            return Optional.empty();
        }
        try {
            session.terminal().read(Terminal.CHECK + 0, GRACE);
        } catch (IOException e) {
            throw new UsageError("--check needs a command, and works only from a shell, with the option written in"
                    + " full. The node never runs it, so it is not available through JMX or the console");
        }
        return Optional.of(new DrillCheck(session, limit));
    }

    Duration limit() {
        return limit;
    }

    /**
     * Runs it once, and returns how it failed.
     *
     * @param showErrors whether the caller sees its standard error
     * @throws UncheckedIOException if the caller has disconnected or is frozen
     */
    Optional<String> run(boolean showErrors) {
        String failure;
        try {
            String request = Terminal.CHECK + limit.toSeconds() + (showErrors ? "/errors" : "");
            failure = new String(session.terminal().read(request, limit.plus(GRACE)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (failure.isEmpty()) {
            Duration gap = Duration.ofNanos(session.nanoTime() - lastSuccess);
            longestGap = failing && gap.compareTo(longestGap) > 0 ? gap : longestGap;
            lastSuccess = session.nanoTime();
        }
        failing = !failure.isEmpty();
        return Optional.of(failure).filter(text -> failing);
    }

    /** Begins a new measurement. */
    void reset() {
        lastSuccess = session.nanoTime();
        longestGap = Duration.ZERO;
    }

    /** The longest time between two successes with a failure between them. */
    Duration longestGap() {
        return longestGap;
    }
}
