package org.systole.core.fencing;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.settings.WatchdogSettings;

/**
 * The machine's watchdog, by the kernel's interface (Documentation/watchdog/watchdog-api): opening the device starts
 * it, each write feeds it, and closing it stops it only after a {@code V} was written, and not at all where it has no
 * way out. A process that dies leaves it running. Fed and stopped by the controller's thread alone.
 */
public final class Watchdog {
    private static final Logger log = LoggerFactory.getLogger(Watchdog.class);

    /** Another program may have it open, and close it later. */
    private static final long TRY_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final WatchdogSettings settings;
    private final Runnable changed;
    private final LongSupplier ticker;
    private OutputStream open;
    private long triedAt;
    private volatile boolean guards;
    private volatile boolean untried = true;
    private volatile Optional<String> problem = Optional.empty();

    /** @param changed called after the first attempt to open it, and when it begins or ceases to guard this machine */
    public Watchdog(WatchdogSettings settings, Runnable changed) {
        this(settings, changed, System::nanoTime);
    }

    Watchdog(WatchdogSettings settings, Runnable changed, LongSupplier ticker) {
        this.settings = settings;
        this.changed = changed;
        this.ticker = ticker;
    }

    /** Whether it runs and was fed when that was last due: only then may others count on it. */
    public boolean guards() {
        return guards;
    }

    /** Whether no attempt to open it has been made. */
    public boolean isUntried() {
        return untried;
    }

    /** Why it does not guard this machine, in a sentence; empty while it does, or was not needed yet. */
    public Optional<String> problem() {
        return problem;
    }

    /** Starts it, if it is not, and feeds it. */
    public void feed() {
        if (open == null && problem.isPresent() && ticker.getAsLong() - triedAt < TRY_AGAIN_NANOS) {
            return;
        }
        try {
            if (open == null) {
                triedAt = ticker.getAsLong();
                open = Files.newOutputStream(settings.device(), StandardOpenOption.WRITE);
            }
            write('F');
            if (!guards) {
                log.info("Watchdog {} is armed.", settings.device());
                if (settings.nowayout()) {
                    log.warn("SY-1506 {}", noWayOut());
                }
                became(true, Optional.empty());
            }
        } catch (IOException e) {
            String why = "watchdog " + settings.device()
                    + (open == null
                            ? " cannot be opened, so it is not used for fencing: " + e.getMessage() + "; fuser -v "
                                    + settings.device() + " shows which process has it open"
                            : " cannot be fed: " + e.getMessage() + "; if it runs, it will reset this machine");
            if (guards || problem.isEmpty()) {
                became(false, Optional.of(why));
            }
        }
    }

    private void became(boolean guarding, Optional<String> trouble) {
        boolean news = untried || guarding != guards;
        guards = guarding;
        untried = false;
        problem = trouble;
        trouble.ifPresent(log::warn);
        if (news) {
            changed.run();
        }
    }

    String noWayOut() {
        return "watchdog " + settings.device() + " cannot be stopped (nowayout): it resets this machine "
                + settings.timeout().toSeconds()
                + " s after this node has stopped, even after a clean shutdown; to avoid that, load its driver"
                + " with nowayout=0";
    }

    /** Stops it: what this machine runs is in order, or is nothing. */
    public void stop() {
        if (open == null) {
            return;
        }
        guards = false;
        try {
            write('V');
            open.close();
            open = null;
            if (settings.nowayout()) {
                log.warn("SY-1506 {}", noWayOut());
            } else {
                log.info("Watchdog {} is disarmed.", settings.device());
            }
        } catch (IOException e) {
            log.error(
                    "SY-1507 {} cannot be stopped: {}. It will reset this machine.", settings.device(), e.getMessage());
        }
    }

    private void write(char letter) throws IOException {
        open.write(String.valueOf(letter).getBytes(StandardCharsets.US_ASCII));
        open.flush();
    }
}
