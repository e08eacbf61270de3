package org.systole.core.fencing;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.fencing.MailboxDriver.Reading;

/**
 * Decides whether a node that has published fencing mailboxes may feed its watchdog. It needs recent evidence that no
 * sender has begun to wait: empty mailboxes, or a commit that shows it online; see docs/internals/fencing.md#sbd. Times
 * are monotonic milliseconds. Not thread-safe.
 */
final class MailboxLeases {
    /** For the precision of the watchdog, and for the time between the decision and the feeding. */
    static final long MARGIN_MILLIS = 2000;

    private static final long SHORTEST_LEASE_MILLIS = 3000;

    private final Duration watchdogTimeout;
    private final Map<String, Lease> leases = new TreeMap<>();
    private final SortedSet<String> offered = new TreeSet<>();
    private long onlineAt = Long.MIN_VALUE;
    private boolean started;

    private record Lease(int quorum, long millis, long readAt) {}

    MailboxLeases(Duration watchdogTimeout) {
        this.watchdogTimeout = watchdogTimeout;
    }

    Duration shortestMessageWait() {
        return watchdogTimeout.plusMillis(MARGIN_MILLIS + SHORTEST_LEASE_MILLIS);
    }

    /** Whether the mailboxes of an earlier process in this boot, for which there is no lease, are withdrawn. */
    boolean isStarted() {
        return started;
    }

    /** Takes a reading that began at this time. Returns false if its wait is too short for the watchdog. */
    boolean read(Reading reading, long beganAt) {

        if (reading.messageWait().compareTo(shortestMessageWait()) < 0) {
            return false;
        }
        long millis = reading.messageWait().minus(watchdogTimeout).toMillis() - MARGIN_MILLIS;
        leases.put(reading.id(), new Lease(reading.quorum(), millis, beganAt));
        offered.add(reading.id());
        return true;
    }

    /** An entry that this node submitted at this time was committed while the node was online. */
    void wasOnlineAt(long submittedAt) {
        onlineAt = Math.max(onlineAt, submittedAt);
    }

    /**
     * Follows a state in which this node is online. An unused mailbox stays binding until the state has shown it and
     * then no longer does, because its publication may still be in flight.
     */
    void reconcile(Set<String> published, Set<String> inUse) {
        started |= published.isEmpty();
        leases.keySet().removeIf(id -> !offered.contains(id) && !published.contains(id));
        offered.removeIf(id -> !inUse.contains(id) && published.contains(id));
    }

    /** The ids to publish. */
    SortedSet<String> offered() {
        return new TreeSet<>(offered);
    }

    /** The ids that a sender may rely on. */
    Set<String> binding() {
        return Set.copyOf(leases.keySet());
    }

    boolean mayFeed(long now) {
        return started && !couldMissMessage(now, 1);
    }

    /** Whether a third of the leases' time has passed, so that a commit should renew them. */
    boolean needsRenewal(long now) {
        return couldMissMessage(now, 3);
    }

    /** Whether a sender could reach its quorum with expired mailboxes alone. */
    private boolean couldMissMessage(long now, int divisor) {
        List<Integer> expired = leases.values().stream()
                .filter(lease -> now - Math.max(lease.readAt(), onlineAt) > lease.millis() / divisor)
                .map(Lease::quorum)
                .toList();
        return expired.stream().anyMatch(quorum -> Collections.frequency(expired, quorum) >= quorum);
    }
}
