package org.systole.core.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.stack.IpAddress;
import org.systole.support.DaemonThreads;

/**
 * Notices by their connections that processes end. These go over the first network alone, so nobody whom only another
 * network or a relay reaches is suspected for want of one.
 *
 * <p>Connects on a thread of its own. JGroups does it while it installs a view, for seconds with each member that is
 * silent, so that a node that is cut off would learn of it only when it has tried them all.
 */
final class ConnectionWatch extends FD_SOCK2 {
    private static final long IDLE_SECONDS = 30;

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
    }

    @Override
    protected void connectToNextPingDest(Address ended) {
        if (ended != null) {
            broadcastSuspectMessage(List.of(ended)); // at once, however long the next one takes to answer
        }
        connecting.execute(() -> super.connectToNextPingDest(null));
    }

    @Override
    protected void closeConnectionToPingDest() {
        connecting.execute(super::closeConnectionToPingDest);
    }

    /** Who has left the view meanwhile is not tried at its further ports. */
    @Override
    protected boolean connectTo(IpAddress port, Address member) {
        return !shutting_down && members.contains(member) && super.connectTo(port, member);
    }

    @Override
    protected void broadcastSuspectMessage(List<Address> suspects) {
        super.broadcastSuspectMessage(suspects.stream()
                .filter(suspect -> !shutting_down && members.contains(suspect) && !relayed.test(suspect))
                .filter(this::hasDirectAddress)
                .collect(Collectors.toCollection(ArrayList::new))); // JGroups modifies it
    }

    /** The address of a member that has joined over a relay is unknown until a route to it exists. */
    private boolean hasDirectAddress(Address member) {
        Address physical = (Address) down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, member));
        return physical != null && !detours.leadTo(physical);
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
