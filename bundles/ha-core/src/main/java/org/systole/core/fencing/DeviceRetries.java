package org.systole.core.fencing;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.FencingDriver.Request;

/**
 * The tries of one request to a device. They share its timeout, and none begins in its last third. A retry that fails
 * does not replace an earlier outcome, by which the command may have worked.
 */
public final class DeviceRetries {
    /** The time between two tries. */
    public static final Duration PAUSE = Duration.ofMillis(500);

    private final Request request;
    private final LongSupplier nanoTime;
    private final long deadline;
    private int remaining;
    private Optional<Outcome> outcome = Optional.empty();

    /** The first try begins now. */
    public DeviceRetries(Request request, int tries, LongSupplier nanoTime) {
        this.request = request;
        this.nanoTime = nanoTime;
        this.deadline = nanoTime.getAsLong() + request.timeout().toNanos();
        this.remaining = tries;
    }

    /** Records the result of a try, and returns whether another is due after the {@link #PAUSE}. */
    public boolean isDueAfter(Outcome result) {
        Outcome checked = checked(result, request);
        if (outcome.isEmpty() || !(checked instanceof Outcome.Failed)) {
            outcome = Optional.of(checked);
        }
        remaining--;
        return remaining > 0
                && !(checked instanceof Outcome.Confirmed)
                && left().compareTo(request.timeout().dividedBy(3).plus(PAUSE)) >= 0;
    }

    /** The request with the time that is left; empty if there is none. */
    public Optional<Request> next() {
        return Optional.of(left())
                .filter(left -> left.compareTo(Duration.ZERO) > 0)
                .map(left -> new Request(request.kind(), request.plugs(), request.parameters(), left));
    }

    /** The outcome of the tries so far, of which there must be one. */
    public Outcome outcome() {
        return outcome.orElseThrow();
    }

    private Duration left() {
        return Duration.ofNanos(deadline - nanoTime.getAsLong());
    }

    /** Counts the plugs, because a driver may spell their names differently. */
    private static Outcome checked(Outcome outcome, Request request) {
        Objects.requireNonNull(outcome, "the driver returned no outcome");
        boolean incomplete = request.kind() == Kind.OFF
                && outcome instanceof Outcome.Confirmed
                && outcome.observed().size() < Set.copyOf(request.plugs()).size();
        return incomplete
                ? new Outcome.Unknown(
                        "of the plugs " + request.plugs() + ", the driver reported only " + outcome.observed(),
                        outcome.steps(),
                        outcome.observed())
                : outcome;
    }
}
