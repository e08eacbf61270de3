package org.systole.pvfs2.command.file;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;

/**
 * Judges the timers of a PVFS2 file system's clients. They must retry for as long as the cluster may take to bring a
 * server back, because a client that gives up leaves a truncated file. And they must notice soon that it is back,
 * but no job may time out during an ordinary move, because that can hang a mounted client permanently.
 */
public final class RetryBudget {
    private static final String LIMIT = "ClientRetryLimit";
    private static final String DELAY = "ClientRetryDelayMilliSecs";
    private static final List<String> TIMEOUTS = List.of("ClientJobBMITimeoutSecs", "ClientJobFlowTimeoutSecs");

    /** PVFS2's own, where its configuration is silent. */
    private static final long DEFAULT_LIMIT = 5;

    private static final long DEFAULT_DELAY_MILLIS = 2000;
    private static final long DEFAULT_TIMEOUT_SECONDS = 300;

    private static final long ADVISED_DELAY_MILLIS = 500;
    private static final long ADVISED_TIMEOUT_SECONDS = 30;

    /** Room for sites whose moves take longer than the advised timeout. */
    private static final long LONGEST_TIMEOUT_SECONDS = 120;

    /** A client checks its timeouts once a second. */
    private static final long TIMER_MILLIS = 1000;

    private static final long LONGEST_DELAY_MILLIS = 1000;
    private static final Duration USUAL = Duration.ofSeconds(20);

    private final Pvfs2File file;
    private final long limit;
    private final long delayMillis;
    private final Outage outage;

    /** The configuration must have a server of this file. */
    public RetryBudget(Pvfs2File file, Configuration configuration) {
        this.file = file;
        this.limit = value(LIMIT, DEFAULT_LIMIT);
        this.delayMillis = value(DELAY, DEFAULT_DELAY_MILLIS);
        Duration fencing = configuration.options().fencingEnabled()
                ? configuration.options().fencingTimeout()
                : Duration.ZERO;
        this.outage = Pvfs2Server.allOf(configuration, file.path()).stream()
                .map(server -> outage(server.primitive(), fencing))
                .max(Comparator.comparing(Outage::total))
                .orElseThrow();
    }

    /** How long a server may be away, by the limits of the configuration. */
    private record Outage(Primitive server, Duration detection, Duration fencing, Duration start) {
        Duration total() {
            return detection.plus(fencing).plus(start);
        }
    }

    private static Outage outage(Primitive server, Duration fencing) {
        Duration detection = server.recurring().stream()
                .filter(operation -> operation.name().equals("monitor"))
                .map(operation -> operation.interval().plus(operation.timeout(USUAL)))
                .min(Duration::compareTo)
                .orElse(Duration.ZERO);
        return new Outage(
                server,
                detection,
                fencing,
                server.operation("start", Duration.ZERO).timeout(USUAL));
    }

    /** A warning if clients give up before a server may be back. Each refused connection costs them one retry. */
    public Optional<Finding> givingUp() {
        if (outage.total().toMillis() <= limit * delayMillis) {
            return Optional.empty();
        }
        return Optional.of(finding(
                Severity.WARNING,
                "client-retry-budget",
                "clients of " + file.path() + " give up after " + limit * delayMillis / 1000 + " s (" + LIMIT + " "
                        + limit + " x " + DELAY + " " + delayMillis + "), but "
                        + outage.server().id() + " may be unavailable for "
                        + outage.total().toSeconds() + " s: "
                        + outage.detection().toSeconds()
                        + " to detect the failure (monitor interval and timeout), "
                        + outage.fencing().toSeconds() + " to fence (stonith-timeout), "
                        + outage.start().toSeconds() + " to start",
                advice()));
    }

    /**
     * A client that awaits a reply hears nothing from the server's new node. It waits for a timeout, and a delay. One
     * whose packets were lost waits for TCP, which doubles its pauses.
     */
    public Finding stall() {
        Optional<String> tooShort = TIMEOUTS.stream()
                .filter(name -> value(name, DEFAULT_TIMEOUT_SECONDS) < ADVISED_TIMEOUT_SECONDS)
                .findFirst();
        if (tooShort.isPresent()) {
            return finding(
                    Severity.WARNING,
                    "client-stall",
                    "clients of " + file.path() + " can hang until they remount it, because " + tooShort.get() + " "
                            + value(tooShort.get(), DEFAULT_TIMEOUT_SECONDS)
                            + " expires while a server moves or responds slowly",
                    advice());
        }
        long timeout = TIMEOUTS.stream()
                .mapToLong(name -> value(name, DEFAULT_TIMEOUT_SECONDS))
                .max()
                .orElseThrow();
        long millis = timeout * 1000 + TIMER_MILLIS + delayMillis;
        boolean accepted = timeout <= LONGEST_TIMEOUT_SECONDS && delayMillis <= LONGEST_DELAY_MILLIS;
        return finding(
                accepted ? Severity.INFO : Severity.WARNING,
                "client-stall",
                "clients of " + file.path() + " can stall for up to "
                        + BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString()
                        + " s longer than a failover takes (a job timeout of " + timeout + " s, and a retry delay of "
                        + delayMillis + " ms), or for twice as long as a failover that outlasts this",
                accepted ? "nothing needs to be changed" : advice());
    }

    /** The lines with which clients both resume soon and outlast the outage. */
    private String advice() {
        List<String> lines = new ArrayList<>();
        TIMEOUTS.stream()
                .filter(name -> value(name, DEFAULT_TIMEOUT_SECONDS) < ADVISED_TIMEOUT_SECONDS
                        || value(name, DEFAULT_TIMEOUT_SECONDS) > LONGEST_TIMEOUT_SECONDS)
                .forEach(name -> lines.add(name + " " + ADVISED_TIMEOUT_SECONDS));
        long delay = delayMillis == 0 ? ADVISED_DELAY_MILLIS : Math.min(delayMillis, ADVISED_DELAY_MILLIS);
        if (delay != delayMillis) {
            lines.add(DELAY + " " + delay);
        }
        // A shorter delay must not make the clients give up earlier than they do now.
        long patienceMillis = Math.max(outage.total().toMillis(), limit * delayMillis);
        long enough = (patienceMillis + delay - 1) / delay;
        if (enough > limit) {
            lines.add(LIMIT + " " + Math.min(enough, Integer.MAX_VALUE));
        }
        return "set these lines in <Defaults> of " + file.path() + ": " + String.join(", ", lines);
    }

    private Finding finding(Severity severity, String code, String message, String fix) {
        Primitive server = outage.server();
        return new Finding(
                severity, code, server.element().location(), server.id().value(), message, fix);
    }

    private long value(String name, long otherwise) {
        return file.settings()
                .last(name)
                .filter(value -> value.matches("[0-9]{1,9}"))
                .map(Long::parseLong)
                .orElse(otherwise);
    }
}
