package org.systole.core.controller.local;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.TicketLease;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;

/**
 * Revokes a ticket whose lease has ended, because a hung booth does not. A lease is timed on the monotonic clock, so a
 * step of the wall clocks neither shortens nor extends it. Every node times it, because any may lead, or be without
 * quorum, when it ends. A node that has just started must rely on cluster time for what remains of a lease.
 */
public final class TicketLeases {
    /** A shorter lease may be the expiry time of a manual ticket, which is not later than its grant, after rounding. */
    private static final long SHORTEST_SECONDS = 4;

    private final Knowledge known;
    private Element examined;
    private Map<TicketLease, Optional<Timer>> timers = Map.of();
    private long proposedInTerm = -1;

    private record Timer(long startMillis, long seconds) {
        boolean hasRunOut(long nowMillis) {
            return nowMillis >= startMillis + 1000 * seconds;
        }
    }

    public TicketLeases(Knowledge known) {
        this.known = known;
    }

    @SuppressWarnings("ReferenceEquality")
    public // unchanged tickets are the same object
    void decide() {
        if (examined != known.state.tickets() && known.clock.offset().isPresent()) {
            examined = known.state.tickets();
            timers = leases().collect(Collectors.toMap(
                    lease -> lease,
                    lease -> timers.getOrDefault(lease, timer(lease)),
                    (a, b) -> a,
                    LinkedHashMap::new));
        }
        if (!timers.isEmpty() && known.coordinating() && proposedInTerm != known.leadership.term()) {
            ended().stream().findFirst().ifPresent(this::revoke);
        }
    }

    /** The granted tickets whose lease has ended. */
    List<String> ended() {
        return timers.entrySet().stream()
                .filter(lease -> lease.getValue().stream().anyMatch(timer -> timer.hasRunOut(known.nowMillis)))
                .map(lease -> lease.getKey().ticket())
                .toList();
    }

    private Stream<TicketLease> leases() {
        return known.state.tickets().children().stream().flatMap(state -> TicketLease.of(state).stream());
    }

    /** For a lease that this node sees for the first time. Empty for a manual ticket. */
    private Optional<Timer> timer(TicketLease lease) {
        long remaining = lease.end() - known.at();
        Optional<Timer> previous = timers.entrySet().stream()
                .filter(old -> old.getKey().ticket().equals(lease.ticket()))
                .flatMap(old -> old.getValue().stream())
                .findFirst();
        // After the clocks were set back, a renewed lease can end before the grant, as a manual ticket does.
        if (remaining >= SHORTEST_SECONDS && (previous.isPresent() || !lease.isManual())) {
            return Optional.of(new Timer(known.nowMillis, remaining));
        }
        if (lease.end() - lease.granted() < SHORTEST_SECONDS) {
            return Optional.empty();
        }
        // If a renewal seems to be over while the previous lease still runs, the clocks were set forward.
        long seconds = previous.filter(timer -> !timer.hasRunOut(known.nowMillis))
                .map(Timer::seconds)
                .orElse(remaining);
        return Optional.of(new Timer(known.nowMillis, seconds));
    }

    private void revoke(String ticket) {
        proposedInTerm = known.leadership.term();
        known.submit(change(ticket, "granted", "false"), answer -> {
            proposedInTerm = -1;
            if (answer.how() == Event.Submission.How.ACCEPTED) {
                logRevocation(ticket);
            }
        });
    }

    /**
     * The entry that ends a ticket in the private state of a node without quorum. Such a node cannot be fenced on its
     * own request, so with {@code loss-policy=fence} it stops the resources, as it does for a ticket in standby.
     */
    Entry revokeLocally(String ticket) {
        logRevocation(ticket);
        boolean fences = known.state.view().tickets().stream()
                .anyMatch(c -> c.ticket().equals(ticket) && c.lossPolicy().equalsIgnoreCase("fence"));
        return fences ? change(ticket, "standby", "true") : change(ticket, "granted", "false");
    }

    private Entry change(String ticket, String name, String value) {
        return new Entry.Ticket(
                new TicketChange(ticket, new TreeMap<>(Map.of(name, value)), new TreeSet<>(), false), known.at());
    }

    private void logRevocation(String ticket) {
        known.warn("SY-2125 Ticket " + ticket + " is revoked, because booth has not renewed its lease."
                + " Check whether boothd runs and responds.");
    }

    /** The tickets that are still granted, although their lease is over by cluster time. */
    public List<String> problems() {
        return leases().filter(lease -> lease.hasExpired(known.at()))
                .map(lease -> "the lease of ticket " + lease.ticket()
                        + " has expired by cluster time, so another site may hold it. Check boothd and the clocks")
                .toList();
    }
}
