package org.systole.core.controller;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.TicketLease;
import org.systole.core.state.Entry;

/**
 * Revokes a ticket whose lease has ended, because a hung booth does not. A lease is timed on the monotonic clock, so a
 * step of the wall clocks neither shortens nor extends it. Every node times it, because any may lead when it ends.
 */
final class TicketLeases {
    /** A shorter lease may be the expiry time of a manual ticket, which is not later than its grant, after rounding. */
    private static final long SHORTEST_SECONDS = 4;

    private final Knowledge known;
    private Element examined;
    private Map<TicketLease, OptionalLong> deadlines = Map.of();
    private long proposedInTerm = -1;

    TicketLeases(Knowledge known) {
        this.known = known;
    }

    @SuppressWarnings("ReferenceEquality") // unchanged tickets are the same object
    void decide() {
        if (examined != known.state.tickets() && known.clock.offset().isPresent()) {
            examined = known.state.tickets();
            deadlines =
                    leases().collect(Collectors.toMap(lease -> lease, this::deadline, (a, b) -> a, LinkedHashMap::new));
        }
        if (!deadlines.isEmpty() && known.coordinating() && proposedInTerm != known.leadership.term()) {
            deadlines.entrySet().stream()
                    .filter(deadline -> known.nowMillis >= deadline.getValue().orElse(Long.MAX_VALUE))
                    .findFirst()
                    .ifPresent(deadline -> revoke(deadline.getKey().ticket()));
        }
    }

    private Stream<TicketLease> leases() {
        return known.state.tickets().children().stream().flatMap(state -> TicketLease.of(state).stream());
    }

    /** Empty for a lease that was over when this node first saw it: only the wall clock says that it has ended. */
    private OptionalLong deadline(TicketLease lease) {
        long remaining = lease.end() - known.at();
        // After the clocks were set back, a renewed lease can end before the grant, as a manual ticket does.
        boolean renewal = deadlines.entrySet().stream()
                .anyMatch(old -> old.getKey().ticket().equals(lease.ticket())
                        && old.getValue().isPresent());
        boolean timed = remaining >= SHORTEST_SECONDS && (renewal || !lease.isManual());
        return deadlines.getOrDefault(
                lease, timed ? OptionalLong.of(known.nowMillis + 1000 * remaining) : OptionalLong.empty());
    }

    private void revoke(String ticket) {
        TicketChange change =
                new TicketChange(ticket, new TreeMap<>(Map.of("granted", "false")), new TreeSet<>(), false);
        proposedInTerm = known.leadership.term();
        known.submit(new Entry.Ticket(change, known.at()), answer -> {
            proposedInTerm = -1;
            if (answer.how() == Event.Submission.How.ACCEPTED) {
                known.warn("SY-2125 Ticket " + ticket + " is revoked, because booth has not renewed its lease."
                        + " Check whether boothd runs and responds.");
            }
        });
    }

    /** The tickets that are still granted, although their lease is over by cluster time. */
    List<String> problems() {
        return leases().filter(lease -> lease.hasExpired(known.at()))
                .map(lease -> "the lease of ticket " + lease.ticket()
                        + " has expired by cluster time, so another site may hold it. Check boothd and the clocks")
                .toList();
    }
}
