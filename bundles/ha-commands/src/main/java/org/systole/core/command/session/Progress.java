package org.systole.core.command.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells a person what a long command is doing. It prints to the standard error, and only if that is a terminal, so a
 * program never reads these lines, even with {@code 2>&1}. Call it in each round of a wait.
 */
public final class Progress {
    /** A command that ends within this time prints nothing. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    /** After this time, the same line is printed again, to show that the command is alive. */
    private static final Duration REPEAT = Duration.ofSeconds(15);

    private final Session session;
    private final long begun;
    private Optional<Boolean> wanted = Optional.empty();
    private String shown = "";
    private long shownAt;

    public Progress(Session session) {
        this.session = session;
        this.begun = session.nanoTime();
    }

    public void waitingFor(String what) {
        show("Waiting for: " + what);
    }

    public void show(String line) {
        long now = session.nanoTime();
        boolean repeated = line.equals(shown);
        if (now - begun < DELAY.toNanos() || (repeated && now - shownAt < REPEAT.toNanos()) || !isWanted()) {
            return;
        }
        String elapsed = " (after " + Duration.ofNanos(now - begun).toSeconds() + " s)";
        try {
            session.terminal().remark(line + (repeated ? elapsed : "") + "\n");
        } catch (UncheckedIOException callerGone) {
            // The command may have something left to undo or to record; see Session.endWithCaller.
            wanted = Optional.of(false);
        }
        shown = line;
        shownAt = now;
    }

    private boolean isWanted() {
        if (wanted.isEmpty()) {
            wanted = Optional.of(!session.isQuiet() && isOnScreen());
        }
        return wanted.get();
    }

    private boolean isOnScreen() {
        try {
            return session.terminal().read(Terminal.SCREEN).length > 0;
        } catch (IOException e) {
            return false;
        }
    }
}
