package org.systole.core.worker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.systole.core.TestPorts;

/**
 * Forwards TCP connections on the loopback device. Each stalls once in the middle of a large transfer, as after packet
 * loss, until a newer connection is in use.
 */
final class StallingProxy implements AutoCloseable {
    private static final int STALL_AFTER_BYTES = 30_000;

    /** More than a handshake. */
    private static final int IN_USE_AFTER_BYTES = 400;

    private final ServerSocket listener = new ServerSocket(TestPorts.next(), 10, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private final AtomicInteger stalls = new AtomicInteger();

    private record Connection(Socket client, Socket server, CountDownLatch replaced) {
        void close() {
            RpcChannel.closeQuietly(client);
            RpcChannel.closeQuietly(server);
        }
    }

    StallingProxy(int target) throws IOException {
        threads.execute(() -> {
            while (!listener.isClosed()) {
                accept(target);
            }
        });
    }

    int port() {
        return listener.getLocalPort();
    }

    int stalls() {
        return stalls.get();
    }

    long openConnections() {
        return connections.stream().filter(open -> !open.client().isClosed()).count();
    }

    private void accept(int target) {
        Socket server = new Socket();
        try {
            Connection connection = new Connection(listener.accept(), server, new CountDownLatch(1));
            connections.add(connection);
            server.connect(new InetSocketAddress(listener.getInetAddress(), target));
            threads.execute(() -> copy(connection, connection.client(), server));
            threads.execute(() -> copy(connection, server, connection.client()));
        } catch (IOException e) {
            connections.stream()
                    .filter(failed -> failed.server().equals(server))
                    .forEach(Connection::close);
            RpcChannel.closeQuietly(server);
        }
    }

    private void copy(Connection connection, Socket from, Socket to) {
        byte[] buffer = new byte[1200];
        long total = 0;
        try {
            for (int count = from.getInputStream().read(buffer);
                    count > 0;
                    count = from.getInputStream().read(buffer)) {
                to.getOutputStream().write(buffer, 0, count);
                total += count;
                if (total > IN_USE_AFTER_BYTES) {
                    connections.stream()
                            .takeWhile(older -> !older.equals(connection))
                            .forEach(older -> older.replaced().countDown());
                }
                if (total > STALL_AFTER_BYTES && connection.replaced().getCount() > 0) {
                    stalls.incrementAndGet();
                    connection.replaced().await();
                }
            }
            connection.close();
        } catch (IOException e) {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        connections.forEach(Connection::close);
    }
}
