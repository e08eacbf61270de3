package org.systole.core.transport.protocol;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.thread.EssentialThread;

/** Holds the connections of {@link ExitWatchClient}s until this process exits. It parses nothing that they send. */
final class ExitWatchServer implements Closeable {
    /** Beyond this, the oldest connection is closed. A member then just connects again. */
    static final int MAX_CONNECTIONS = 128;

    private static final Logger log = LoggerFactory.getLogger(ExitWatchServer.class);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Selector selector = Selector.open();
    private final Queue<SocketChannel> connections = new ConcurrentLinkedQueue<>();
    private final ByteBuffer discarded = ByteBuffer.allocate(4096);
    private final Consumer<InetSocketAddress> strayBytes;
    private ServerSocketChannel server;

    /** @param strayBytes gets the address of whoever sends anything, before that connection is closed */
    ExitWatchServer(InetSocketAddress local, Consumer<InetSocketAddress> strayBytes) throws IOException {
        this.strayBytes = strayBytes;
        try {
            server = ServerSocketChannel.open();
            server.bind(local, MAX_CONNECTIONS).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException e) {
            close();
            throw e;
        }
        new EssentialThread(this::run, "systole-exit-server").start();
    }

    private void run() {
        try {
            while (selector.isOpen()) {
                selector.select(key -> {
                    if (key.channel() instanceof SocketChannel connection) {
                        read(connection);
                    } else {
                        accept();
                    }
                });
            }
        } catch (IOException | ClosedSelectorException e) {
            log.trace("the selector is closed", e);
        }
    }

    private void accept() {
        try {
            SocketChannel connection = server.accept();
            if (connection != null) {
                connections.add(connection);
                connection.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            }
        } catch (IOException e) {
            log.trace("cannot accept a connection", e);
            LockSupport.parkNanos(RETRY_NANOS); // without a free descriptor, the connection stays pending
        }
        if (connections.size() > MAX_CONNECTIONS) {
            Util.close(connections.poll());
        }
    }

    private void read(SocketChannel connection) {
        try {
            if (connection.read(discarded.clear()) >= 0) {
                strayBytes.accept((InetSocketAddress) connection.getRemoteAddress());
            }
        } catch (IOException e) {
            log.trace("{} has failed", connection, e);
        }
        connections.remove(connection);
        Util.close(connection);
    }

    @Override
    public void close() {
        Util.close(selector, server);
        connections.forEach(Util::close);
    }
}
