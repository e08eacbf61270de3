package org.systole.core.transport;

import java.io.DataInput;
import java.nio.channels.SelectionKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Membership;
import org.jgroups.blocks.cs.NioServer;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.FD_SOCK2.FdHeader;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.Util;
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
    private static final int MAX_FRAME_BYTES = 4096;

    /** Members need two. If other hosts occupy the rest, an exit is noticed only after {@code deadtime}. */
    static final int MAX_CONNECTIONS = 128;

    private final AtomicBoolean retryScheduled = new AtomicBoolean();
    private final Detours detours;
    private final Predicate<Address> relayed;
    private Consumer<Address> malformed = sender -> {};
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

    ConnectionWatch onMalformed(Consumer<Address> listener) {
        malformed = listener;
        return this;
    }

    @Override
    protected NioServer createServer(int[] ports) {
        try {
            return new BoundedServer(ports[0], ports[ports.length - 1]);
        } catch (Exception e) {
            throw new IllegalStateException("none of the TCP ports " + Arrays.toString(ports) + " is free", e);
        }
    }

    private final class BoundedServer extends NioServer {
        BoundedServer(int firstPort, int lastPort) throws Exception {
            super(getThreadFactory(), getSocketFactory(), bind_addr, firstPort, lastPort, null, 0, 0);
            setMaxLength(MAX_FRAME_BYTES);
        }

        @Override
        protected void handleAccept(SelectionKey key) throws Exception {
            if (locks.size() > 2 * MAX_CONNECTIONS) {
                locks.keySet().retainAll(conns.keySet()); // JGroups keeps one for every address that was claimed
            }
            if (selector.keys().size() <= MAX_CONNECTIONS) {
                super.handleAccept(key);
            } else {
                Util.close(channel.accept());
            }
        }
    }

    @Override
    public void receive(Address sender, DataInput in, int length) throws Exception {
        byte[] frame = new byte[length];
        in.readFully(frame);
        if (PacketFraming.isHandshake(frame)) {
            super.receive(sender, new ByteArrayDataInputStream(frame), length);
        } else {
            malformed.accept(sender);
        }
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
