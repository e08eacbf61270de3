package org.systole.cli.migrate;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tests Systole's ports before any node runs. It is started on all nodes at once: each sends to the ports of the
 * others, and reports from which of them nothing has arrived.
 */
final class PortProbe implements AutoCloseable {
    /** The second port of a node is this far above the first. */
    static final int OFFSET = 100;

    private static final Duration RESEND = Duration.ofMillis(200);
    private static final Duration LINGER = Duration.ofSeconds(2);

    private final Selector selector = Selector.open();
    private final Set<String> missing = new TreeSet<>();
    private final List<Target> targets = new ArrayList<>();
    private final List<SocketChannel> connections = new ArrayList<>();

    private record Target(DatagramChannel from, InetSocketAddress to, boolean tcp) {}

    PortProbe() throws IOException {}

    /** Each argument has the addresses of one network, separated by commas. Returns what is blocked. */
    static List<String> run(int port, List<String> networks, Duration limit) throws IOException {
        try (PortProbe probe = new PortProbe()) {
            for (String network : networks) {
                List<InetAddress> peers = new ArrayList<>();
                InetAddress own = null;
                for (String text : network.split(",", -1)) {
                    InetAddress address = InetAddress.getAllByName(text)[0];
                    if (NetworkInterface.getByInetAddress(address) == null) {
                        peers.add(address);
                    } else {
                        own = address;
                    }
                }
                if (own == null) {
                    return List.of("it has none of the addresses " + network);
                }
                probe.listen(own, peers, port, network.equals(networks.get(0)));
            }
            return probe.exchange(limit);
        }
    }

    /** Only the first network carries TCP. */
    void listen(InetAddress own, List<InetAddress> peers, int firstPort, boolean tcp) throws IOException {
        for (int port : List.of(firstPort, firstPort + OFFSET)) {
            InetSocketAddress local = new InetSocketAddress(own, port);
            DatagramChannel udp = bind(DatagramChannel.open(), local, SelectionKey.OP_READ);
            if (tcp) {
                bind(ServerSocketChannel.open(), local, SelectionKey.OP_ACCEPT);
            }
            for (InetAddress peer : peers) {
                InetSocketAddress remote = new InetSocketAddress(peer, port);
                targets.add(new Target(udp, remote, tcp));
                (tcp ? List.of("UDP", "TCP") : List.of("UDP"))
                        .forEach(protocol -> missing.add(path(protocol, port, remote)));
            }
        }
    }

    private <C extends SelectableChannel & NetworkChannel> C bind(C channel, InetSocketAddress local, int interest)
            throws IOException {
        channel.configureBlocking(false).register(selector, interest, local.getPort());
        try {
            channel.bind(local);
        } catch (BindException e) {
            throw new MigrationException("port " + local.getPort() + " cannot be used: " + e.getMessage(), e);
        }
        return channel;
    }

    private static String path(String protocol, Object port, SocketAddress sender) {
        return protocol + " port " + port + " receives nothing from "
                + ((InetSocketAddress) sender).getAddress().getHostAddress();
    }

    List<String> exchange(Duration limit) throws IOException {
        long nextSend = System.nanoTime();
        long end = nextSend + limit.toNanos();
        while (end - System.nanoTime() > 0) {
            if (System.nanoTime() - nextSend >= 0) {
                send();
                nextSend = System.nanoTime() + RESEND.toNanos();
            }
            selector.select(RESEND.toMillis());
            for (SelectionKey key : selector.selectedKeys()) {
                if (receive(key) && missing.isEmpty()) {
                    end = System.nanoTime() + LINGER.toNanos(); // the last node to start has yet to hear this one
                }
            }
            selector.selectedKeys().clear();
        }
        return List.copyOf(missing);
    }

    private boolean receive(SelectionKey key) throws IOException {
        if (key.channel() instanceof DatagramChannel udp) {
            SocketAddress sender = udp.receive(ByteBuffer.allocate(1));
            return sender != null && missing.remove(path("UDP", key.attachment(), sender));
        }
        try (SocketChannel accepted = ((ServerSocketChannel) key.channel()).accept()) {
            return accepted != null && missing.remove(path("TCP", key.attachment(), accepted.getRemoteAddress()));
        }
    }

    private void send() throws IOException {
        closeConnections();
        targets.forEach(this::trySend);
    }

    private void trySend(Target target) {
        try {
            if (target.tcp()) {
                SocketChannel connection = SocketChannel.open();
                connections.add(connection);
                connection
                        .bind(new InetSocketAddress(target.from().socket().getLocalAddress(), 0))
                        .configureBlocking(false);
                connection.connect(target.to());
            }
            target.from().send(ByteBuffer.allocate(1), target.to());
        } catch (IOException e) {
            return; // the other node reports what does not arrive
        }
    }

    private void closeConnections() throws IOException {
        for (SocketChannel connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    @Override
    public void close() throws IOException {
        closeConnections();
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}
