package org.systole.core.transport;

import java.io.DataInput;
import java.io.IOException;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.protocols.TCP;
import org.systole.core.thread.EssentialThread;

/**
 * TCP with a sending thread per address. JGroups sends to one after the other on one thread, so that connecting to a
 * node that is gone holds up what the living are waiting for, heartbeats included, until they suspect each other. What
 * does not fit a queue is dropped; the protocols above send it again. A node that the first network does not reach gets
 * it over another one.
 */
final class QueueingTcp extends TCP {
    private static final int MOST_QUEUED = 2000;
    private static final long IDLE_SECONDS = 30;
    private static final long FAREWELL_MILLIS = 100;

    /** Twice the largest datagram; the same packets must also fit those. */
    private static final int MAX_FRAME_BYTES = 128 * 1024;

    private final Map<Address, ThreadPoolExecutor> senders = new ConcurrentHashMap<>();
    private final Detours detours;
    private final AuthenticatingReceiver receiver;
    private final UnauthenticatedConnections unauthenticated = new UnauthenticatedConnections();

    QueueingTcp(Detours detours, AuthenticatingReceiver.Decryption decryption) {
        this.detours = detours;
        this.receiver = new AuthenticatingReceiver(this, decryption);
    }

    @Override
    public void receive(Address sender, byte[] data, int offset, int length) {
        receiver.receive(sender, data, offset, length);
    }

    @Override
    public void receive(Address sender, DataInput in, int length) throws IOException {
        byte[] frame = new byte[length < 0 || length > MAX_FRAME_BYTES ? 0 : length];
        in.readFully(frame);
        if (receiver.receive(sender, frame, 0, frame.length)) {
            unauthenticated.authenticated(sender);
        } else if (frame.length == 0) {
            throw new SocketException("invalid frame length"); // JGroups closes the connection without logging
        }
    }

    @Override
    public void connectionEstablished(Connection connection) {
        unauthenticated.opened(connection).ifPresent(oldest -> {
            cut(oldest);
            // JGroups keeps a lock for every address that a connection has ever claimed.
            Set<Address> connected = new HashSet<>(Set.of(connection.peerAddress()));
            srv.forAllConnections((peer, open) -> connected.add(peer));
            srv.retainAll(connected);
        });
    }

    @Override
    protected boolean addPhysicalAddressToCache(Address logical, PhysicalAddress physical, boolean overwrite) {
        return super.addPhysicalAddressToCache(logical, LocalScope.of(physical, bind_addr), overwrite);
    }

    @Override
    public void send(Address dest, byte[] data, int offset, int length) {
        if (detours.send(dest, data, offset, length)) {
            return;
        }
        byte[] copy = Arrays.copyOfRange(data, offset, offset + length);
        senders.computeIfAbsent(dest, this::sender).execute(() -> deliver(dest, copy));
    }

    private void deliver(Address dest, byte[] data) {
        try {
            super.send(dest, data, 0, data.length);
        } catch (Exception e) {
            log.trace("sending to %s failed: %s", dest, e);
        }
    }

    private ThreadPoolExecutor sender(Address dest) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MOST_QUEUED),
                EssentialThread.factory("systole-send-" + dest),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    @Override
    public void retainAll(Collection<Address> members) {
        cutSoonAllBut(members);
        super.retainAll(members);
    }

    /**
     * JGroups writes a farewell into a connection before it closes it. Into one that is full, as the other end is
     * silent, that takes until the kernel gives up, and the view that is to be rid of that node would wait as long.
     */
    private void cutSoonAllBut(Collection<Address> staying) {
        if (srv != null) {
            Executor soon = CompletableFuture.delayedExecutor(FAREWELL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);
            srv.forAllConnections((peer, connection) -> {
                if (!staying.contains(peer)) {
                    soon.execute(() -> cut(connection));
                }
            });
        }
    }

    private void cut(Connection connection) {
        try {
            if (!connection.isClosed()) {
                connection.close(false);
            }
        } catch (IOException e) {
            log.trace("closing %s failed: %s", connection, e);
        }
    }

    @Override
    protected void handleDisconnect() {
        cutSoonAllBut(List.of());
        super.handleDisconnect();
    }

    @Override
    public void stop() {
        cutSoonAllBut(List.of());
        super.stop();
        senders.values().forEach(ThreadPoolExecutor::shutdownNow);
        senders.clear();
    }
}
