package org.systole.core.transport;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.thread.EssentialThread;

/** The UDP ports of all networks, and the thread that receives from them. */
final class ClusterSockets implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(ClusterSockets.class);

    /** Decryption can be slower than the network, and the kernel's default buffers hold only about 200 datagrams. */
    private static final int MAX_QUEUED_BYTES = 8 << 20;

    private static final int MAX_READS_PER_SOCKET = 256;
    private static final int DELIVERIES_BETWEEN_READS = 16;

    private final List<Transport> networks;
    private final Selector selector = Selector.open();
    private final Map<Integer, DatagramPort> ports = new ConcurrentHashMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(Ports.LAST);
    private final Queue<Datagram> queue = new ArrayDeque<>();
    private int queuedBytes;

    record Datagram(int network, InetSocketAddress sender, boolean multicast, ByteBuffer content) {
        private int cost() {
            return Math.max(content.capacity(), PacketCodec.MAX_DATAGRAM_BYTES);
        }
    }

    ClusterSockets(List<Transport> networks) throws IOException {
        this.networks = networks;
    }

    /** Uses this address on the network from now on. */
    synchronized DatagramPort open(int network, InetAddress own) throws IOException {
        DatagramPort port = ports.get(network);
        boolean multicast = network == 0 && networks.get(0) instanceof Transport.Multicast;
        if (port == null || !isSame(port.local().getAddress(), own)) {
            port = bind(network, own, multicast ? Ports.NEIGHBOURS : 0);
            Util.close(ports.put(network, port));
        }
        if (multicast) {
            port.join((Transport.Multicast) networks.get(0));
        }
        return port;
    }

    private static boolean isSame(InetAddress first, InetAddress second) {
        return first.equals(second)
                && (!(first instanceof Inet6Address scoped)
                        || scoped.getScopeId() == ((Inet6Address) second).getScopeId());
    }

    private DatagramPort bind(int network, InetAddress own, int alternatives) throws IOException {
        int first = networks.get(network).port();
        for (int port = first; ; port++) {
            try {
                return new DatagramPort(network, new InetSocketAddress(own, port), selector);
            } catch (BindException e) {
                if (port >= Math.min(Ports.LAST, first + alternatives)) {
                    throw e;
                }
            }
        }
    }

    /** Empty while this node has no address on the network. */
    Optional<DatagramPort> port(int network) {
        return Optional.ofNullable(ports.get(network));
    }

    void start(Consumer<Datagram> receiver) {
        new EssentialThread(() -> run(receiver), "systole-receive").start();
    }

    private void run(Consumer<Datagram> receiver) {
        while (selector.isOpen()) {
            try {
                if (queue.isEmpty()) {
                    selector.select(this::read);
                } else {
                    selector.selectNow(this::read);
                }
                for (int count = 0; count < DELIVERIES_BETWEEN_READS && !queue.isEmpty(); count++) {
                    queuedBytes -= queue.element().cost();
                    receiver.accept(queue.remove());
                }
            } catch (IOException | RuntimeException e) {
                if (selector.isOpen()) {
                    log.warn("SY-1116 Cannot process a packet from another node: {}", e.toString());
                }
            }
        }
    }

    private void read(SelectionKey key) {
        DatagramPort port = (DatagramPort) key.attachment();
        try {
            for (int count = 0; count < MAX_READS_PER_SOCKET && hasRoom(key); count++) {
                InetSocketAddress sender =
                        (InetSocketAddress) ((DatagramChannel) key.channel()).receive(buffer.clear());
                if (sender == null) {
                    return;
                }
                if (!sender.equals(port.local())) {
                    Datagram datagram = new Datagram(
                            port.network(),
                            sender,
                            port.isGroup(key.channel()),
                            ByteBuffer.wrap(Arrays.copyOf(buffer.array(), buffer.position())));
                    queuedBytes += datagram.cost();
                    queue.add(datagram);
                }
            }
        } catch (IOException e) {
            log.trace("cannot receive on {}", port.local(), e);
        }
    }

    /** Unknown senders can fill only half of the queue. */
    private boolean hasRoom(SelectionKey key) {
        return queuedBytes
                < (((DatagramChannel) key.channel()).isConnected() ? MAX_QUEUED_BYTES : MAX_QUEUED_BYTES / 2);
    }

    /** The ports are free when this returns. */
    @Override
    public synchronized void close() {
        Util.close(selector);
        ports.values().forEach(DatagramPort::close);
    }
}
