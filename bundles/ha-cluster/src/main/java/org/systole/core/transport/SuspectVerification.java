package org.systole.core.transport;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.VERIFY_SUSPECT2;

/**
 * JGroups' verification of suspected members, on a monotonic clock. The original uses the system clock, so a backward
 * step keeps a dead member in the view, and a forward step leaves a live member no time to respond.
 */
final class SuspectVerification extends VERIFY_SUSPECT2 {
    private final LongSupplier nanoTime;
    private final Map<Address, Long> deadlines = new LinkedHashMap<>();

    SuspectVerification(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        setId(ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class)); // the wire format is unchanged
    }

    @Override
    protected synchronized void addSuspects(Collection<Address> members) {
        long deadline = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(timeout);
        members.forEach(member -> deadlines.putIfAbsent(member, deadline));
    }

    @Override
    protected synchronized boolean removeSuspect(Address member) {
        return deadlines.remove(member) != null;
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            synchronized (this) {
                deadlines.keySet().retainAll(event.<View>getArg().getMembers());
            }
        }
        return super.down(event);
    }

    @Override
    public void run() {
        List<Address> confirmed = removeExpired();
        if (!confirmed.isEmpty()) {
            up_prot.up(new Event(Event.SUSPECT, confirmed));
        }
    }

    private synchronized List<Address> removeExpired() {
        long now = nanoTime.getAsLong();
        List<Address> expired = deadlines.keySet().stream()
                .filter(member -> now - deadlines.get(member) >= 0)
                .toList();
        expired.forEach(deadlines::remove);
        return expired;
    }

    @Override
    public synchronized void stop() {
        super.stop();
        deadlines.clear();
    }
}
