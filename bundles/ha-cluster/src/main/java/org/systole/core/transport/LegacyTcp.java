package org.systole.core.transport;

import java.io.Closeable;
import java.io.DataInput;
import java.io.IOException;
import java.net.SocketException;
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
import java.util.function.BiPredicate;
import org.jgroups.Address;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.blocks.cs.ConnectionListener;
import org.jgroups.blocks.cs.ReceiverAdapter;
import org.jgroups.blocks.cs.TcpServer;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.DefaultSocketFactory;
import org.jgroups.util.DefaultThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.thread.EssentialThread;

/**
 * The TCP connections that carry {@code ucast} in wire format 1. Each peer has a sending thread, so that connecting to
 * a dead one does not delay the others. What does not fit a queue is dropped; the protocols above retransmit it.
 */
final class LegacyTcp implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(LegacyTcp.class);
    /** Enough for the fragments of a snapshot of 10 MB. */
    private static final int MAX_QUEUED = 20_000;

    private static final int MAX_FRAME_BYTES = 128 * 1024;
    private static final int CONNECT_MILLIS = 300;
    private static final int HANDSHAKE_MILLIS = 1000;
    private static final int STREAM_BUFFER_BYTES = 8192;
    private static final long IDLE_SECONDS = 30;
    private static final long CLOSE_MILLIS = 100;

    private final TcpServer server;
    private final BiPredicate<Address, byte[]> receiver;
    private final Map<Address, ThreadPoolExecutor> senders = new ConcurrentHashMap<>();
    private final UnauthenticatedConnections unauthenticated = new UnauthenticatedConnections();

    /** The receiver returns whether a frame was authenticated. */
    LegacyTcp(IpAddress local, BiPredicate<Address, byte[]> receiver) throws Exception {
        this.receiver = receiver;
        server = new TcpServer(
                new DefaultThreadFactory("systole-tcp", true),
                new DefaultSocketFactory(),
                local.getIpAddress(),
                local.getPort(),
                local.getPort(),
                null,
                0,
                0);
        Events events = new Events();
        server.setBufferedInputStreamSize(STREAM_BUFFER_BYTES)
                .setBufferedOutputStreamSize(STREAM_BUFFER_BYTES)
                .peerAddressReadTimeout(HANDSHAKE_MILLIS)
                .usePeerConnections(true)
                .socketConnectionTimeout(CONNECT_MILLIS)
                .tcpNodelay(true)
                .clientBindAddress(local.getIpAddress())
                .receiver(events)
                .addConnectionListener(events)
                .start();
    }

    private final class Events extends ReceiverAdapter implements ConnectionListener {
        @Override
        public void receive(Address sender, DataInput in, int length) throws IOException {
            byte[] frame = new byte[length < 0 || length > MAX_FRAME_BYTES ? 0 : length];
            in.readFully(frame);
            if (receiver.test(sender, frame)) {
                unauthenticated.authenticated(sender);
            } else if (frame.length == 0) {
                throw new SocketException("invalid frame length"); // JGroups closes the connection without logging
            }
        }

        @Override
        public void connectionEstablished(Connection connection) {
            unauthenticated.opened(connection).ifPresent(oldest -> {
                abort(oldest);
                // JGroups keeps a lock for every address that a connection has ever claimed.
                Set<Address> connected = new HashSet<>(Set.of(connection.peerAddress()));
                server.forAllConnections((peer, open) -> connected.add(peer));
                server.retainAll(connected);
            });
        }

        @Override
        public void connectionClosed(Connection connection) {}
    }

    void send(Address to, byte[] packet) {
        senders.computeIfAbsent(to, LegacyTcp::newSender).execute(() -> {
            try {
                server.send(to, packet, 0, packet.length);
            } catch (Exception e) {
                log.trace("cannot send to {}", to, e);
            }
        });
    }

    private static ThreadPoolExecutor newSender(Address to) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_QUEUED),
                EssentialThread.factory("systole-send-" + to),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /** Closes all other connections. JGroups first writes to each, which blocks on a full one until it is aborted. */
    void retainAll(Collection<Address> members) {
        Executor delayed = CompletableFuture.delayedExecutor(CLOSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);
        server.forAllConnections((peer, connection) -> {
            if (!members.contains(peer)) {
                delayed.execute(() -> abort(connection));
            }
        });
        server.retainAll(members);
    }

    private static void abort(Connection connection) {
        try {
            if (!connection.isClosed()) {
                connection.close(false);
            }
        } catch (IOException e) {
            log.trace("cannot close {}", connection, e);
        }
    }

    @Override
    public void close() {
        retainAll(List.of());
        server.stop();
        senders.values().forEach(ThreadPoolExecutor::shutdownNow);
    }
}
