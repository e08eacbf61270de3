package org.systole.core.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Membership;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.stack.IpAddress;
import org.systole.support.DaemonThreads;

/**
 * Notices by their connections that processes end. Only a connection that closes is evidence of that. One that cannot
 * be made is retried: a suspect has only a fraction of {@code deadtime} to respond, too little to find a route around
 * a broken link. Connections use the first network alone, so a member behind another one or a relay is not watched.
 *
 * <p>Connects on a thread of its own. JGroups does it while it installs a view, for seconds with each member that is
 * silent, so that a node that is cut off would learn of it only when it has tried them all.
 */
final class ConnectionWatch extends FD_SOCK2 {
    private static final long IDLE_SECONDS = 30;
    private static final long RETRY_SECONDS = 1;

    private final AtomicBoolean retryScheduled = new AtomicBoolean();
    private final Detours detours;
    private final Predicate<Address> relayed;
    private final ThreadPoolExecutor connecting = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.factory("systole-neighbour"),
            new ThreadPoolExecutor.DiscardPolicy());

    ConnectionWatch(Detours detours, Predicate<Address> relayed) {
        this.relayed = relayed;
        this.detours = detours;
        setId(ClassConfigurator.getProtocolId(FD_SOCK2.class)); // the same messages
        // A repeated suspicion would be outdated. If the first message is lost, the missing keepalives are noticed.
        setSuspectMsgInterval(TimeUnit.DAYS.toMillis(365));
    }

    @Override
    protected void connectToNextPingDest(Address ended) {
        if (ended != null && isWatched(ended)) {
            // At once, however long the next one takes to answer. JGroups modifies the list.
            super.broadcastSuspectMessage(new ArrayList<>(List.of(ended)));
        }
        connecting.execute(() -> super.connectToNextPingDest(null));
    }

    @Override
    protected void closeConnectionToPingDest() {
        connecting.execute(super::closeConnectionToPingDest);
    }

    @Override
    protected boolean connectTo(Address member, Membership all) {
        boolean connected = super.connectTo(member, all);
        if (!connected) {
            super.connectTo(null, all); // clears the current neighbour, which JGroups would not try again
        }
        return connected;
    }

    /** Who has left the view meanwhile is not tried at its further ports. */
    @Override
    protected boolean connectTo(IpAddress port, Address member) {
        return !shutting_down && members.contains(member) && super.connectTo(port, member);
    }

    /** JGroups calls this with the members to which it could not connect. */
    @Override
    protected void broadcastSuspectMessage(List<Address> unconnected) {
        if (unconnected.stream().anyMatch(this::isWatched) && retryScheduled.compareAndSet(false, true)) {
            var unused = getTransport().getTimer().schedule(this::retry, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void retry() {
        retryScheduled.set(false);
        pingable_mbrs.set(members);
        if (members.size() > 1) {
            connectToNextPingDest(null);
        }
    }

    private boolean isWatched(Address member) {
        return !shutting_down
                && members.contains(member)
                && !relayed.test(member)
                && !detours.leadTo((Address) down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, member)));
    }

    /**
     * Ignores suspicions from outside the view. A node that resumes after its exclusion finds its connections closed,
     * and a healthy member would have only a fraction of {@code deadtime} to disprove its report.
     */
    @Override
    protected Object handle(FdHeader header, Address sender) {
        return members.contains(sender) ? super.handle(header, sender) : null;
    }

    @Override
    public void destroy() {
        connecting.shutdownNow();
        super.destroy();
    }
}
