package org.systole.core.transport.protocol;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JGroups' verification of suspected members, on a monotonic clock. The original uses the system clock, so a backward
 * step keeps a dead member in the view, and a forward step leaves a live member no time to respond.
 *
 * <p>The other members are asked too, and a suspicion is confirmed only if one of them responds. Otherwise the fault
 * may be this node's, which then must not remove a member that the others reach. If none ever responds, this node gives
 * up all members, so that the next one coordinates their view.
 */
public final class SuspectVerification extends VERIFY_SUSPECT2 {
    /** So many timeouts last about as long as {@code deadtime}. */
    static final int MAX_RETRIES = 12;

    /** A suspect is asked repeatedly, so that it is cleared as soon as its network returns. */
    private static final int REQUESTS_PER_TIMEOUT = 10;

    private static final Logger logger = LoggerFactory.getLogger(SuspectVerification.class);

    private final LongSupplier nanoTime;
    private final Map<Address, Long> deadlines = new LinkedHashMap<>();

    /** The suspects since whose suspicion no member has responded, and how often all were asked again. */
    private final Map<Address, Integer> retries = new HashMap<>();

    /** The members of the view, except this node and confirmed suspects. */
    private final Set<Address> peers = new LinkedHashSet<>();

    private long retriedAt;
    private Predicate<Address> departed = member -> false;
    private volatile ToLongFunction<Address> minimumWait = member -> 0;
    private boolean scheduled;

    public SuspectVerification(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.retriedAt = nanoTime.getAsLong();
        setId(ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class)); // the wire format is unchanged
    }

    /** A response of these members does not clear them. */
    public synchronized void ignoreResponsesOf(Predicate<Address> members) {
        departed = members;
    }

    /** A suspect may respond within this many nanoseconds, even if the timeout is shorter. */
    public void waitAtLeast(ToLongFunction<Address> nanos) {
        minimumWait = nanos;
    }

    /** The timer runs only while there is a suspect. */
    @Override
    public synchronized void start() {
        running = true;
    }

    private synchronized void scheduleRun() {
        if (running && !scheduled && !deadlines.isEmpty()) {
            scheduled = true;
            var _ = timer.schedule(this, requestIntervalNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private long requestIntervalNanos() {
        return TimeUnit.MILLISECONDS.toNanos(timeout) / REQUESTS_PER_TIMEOUT;
    }

    @Override
    public Object up(Event event) {
        if (event.getType() == Event.UNSUSPECT) { // a silent member was heard again
            synchronized (this) {
                deadlines.remove(event.<Address>getArg());
                retries.remove(event.<Address>getArg());
            }
        }
        return super.up(event);
    }

    @Override
    protected void verifySuspect(Collection<Address> suspects) {
        if (!suspects.isEmpty()) {
            // One deadline, so that one view removes them all. It leaves time for a last request and its response.
            long wait = suspects.stream().mapToLong(minimumWait).max().orElseThrow() + 2 * requestIntervalNanos();
            super.verifySuspect(begin(suspects, Math.max(wait, TimeUnit.MILLISECONDS.toNanos(timeout))));
            scheduleRun();
        }
    }

    /** Returns whom to ask. */
    private synchronized Set<Address> begin(Collection<Address> suspects, long waitNanos) {
        long deadline = nanoTime.getAsLong() + waitNanos;
        Set<Address> recipients = new LinkedHashSet<>(suspects);
        for (Address suspect : suspects) {
            if (deadlines.putIfAbsent(suspect, deadline) == null) {
                retries.put(suspect, 0);
                recipients.addAll(peers);
            }
        }
        return recipients;
    }

    /** JGroups passes everybody who is asked, but only some of them are suspects. */
    @Override
    protected void addSuspects(Collection<Address> recipients) {}

    /** Called for each response. */
    @Override
    protected synchronized boolean removeSuspect(Address member) {
        retries.clear();
        return !departed.test(member) && deadlines.remove(member) != null;
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            synchronized (this) {
                peers.clear();
                peers.addAll(event.<View>getArg().getMembers());
                peers.remove(local_addr);
                deadlines.keySet().retainAll(peers);
                retries.keySet().retainAll(peers);
            }
        }
        return super.down(event);
    }

    @Override
    public void run() {
        super.verifySuspect(retry());
        List<Address> confirmed = removeConfirmed();
        scheduleRun();
        if (!confirmed.isEmpty()) {
            up_prot.up(new Event(Event.SUSPECT, confirmed));
        }
    }

    /** Returns whom to ask again. A pause of this node counts as one retry. */
    private synchronized List<Address> retry() {
        scheduled = false;
        long now = nanoTime.getAsLong();
        if (retries.isEmpty() || now - retriedAt < TimeUnit.MILLISECONDS.toNanos(timeout)) {
            return List.copyOf(deadlines.keySet());
        }
        retriedAt = now;
        retries.replaceAll((suspect, count) -> count + 1);
        return List.copyOf(peers);
    }

    private synchronized List<Address> removeConfirmed() {
        long now = nanoTime.getAsLong();
        boolean allSuspected = deadlines.keySet().containsAll(peers);
        boolean unanswered = !allSuspected && retries.values().stream().anyMatch(count -> count > MAX_RETRIES);
        if (unanswered) {
            logger.warn("SY-1132 No member responds to this node's requests; it leaves the cluster and will rejoin");
        }
        List<Address> confirmed = unanswered
                ? List.copyOf(peers)
                : deadlines.keySet().stream()
                        .filter(member -> now - deadlines.get(member) >= 0)
                        .filter(member -> allSuspected || !retries.containsKey(member))
                        .toList();
        for (Address member : confirmed) {
            deadlines.remove(member);
            retries.remove(member);
            peers.remove(member);
        }
        return confirmed;
    }

    @Override
    public synchronized void stop() {
        super.stop();
        deadlines.clear();
        retries.clear();
    }
}
