package org.systole.core.transport;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.settings.NodeSettings.Transport;

/**
 * The UDP port of this node on one network. Sending never blocks. Each peer has its own socket on that port, and so its
 * own buffers: packets for a dead peer wait for address resolution, and would fill a shared send buffer.
 */
final class DatagramPort implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(DatagramPort.class);

    /** The kernel limits this to {@code net.core.rmem_max} and {@code wmem_max}. */
    private static final int BUFFER_BYTES = 5_000_000;

    private static final int MAX_PEER_SOCKETS = 256;

    private final int network;
    private final InetSocketAddress local;
    private final Selector selector;
    private final DatagramChannel shared;
    private final Map<InetSocketAddress, DatagramChannel> peers = new ConcurrentHashMap<>();
    private volatile InetSocketAddress groupAddress;
    private volatile DatagramChannel group;
    private int joinedDevice = -1;

    /** Its sockets are registered with the selector, with this port as their attachment. */
    DatagramPort(int network, InetSocketAddress local, Selector selector) throws IOException {
        this.network = network;
        this.local = local;
        this.selector = selector;
        this.shared = open(channel -> channel.bind(local));
    }

    private interface Setup {
        void apply(DatagramChannel channel) throws IOException;
    }

    private DatagramChannel open(Setup setup) throws IOException {
        DatagramChannel channel = DatagramChannel.open(
                local.getAddress() instanceof Inet4Address
                        ? StandardProtocolFamily.INET
                        : StandardProtocolFamily.INET6);
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
            channel.configureBlocking(false);
            setup.apply(channel);
            channel.register(selector, SelectionKey.OP_READ, this);
            selector.wakeup();
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e instanceof IOException io ? io : new IOException(e);
        }
    }

    int network() {
        return network;
    }

    InetSocketAddress local() {
        return local;
    }

    /** Joins the group, unless that is done. A device that was removed and created again must join again. */
    synchronized void join(Transport.Multicast multicast) throws IOException {
        NetworkInterface owner = NetworkInterface.getByInetAddress(local.getAddress());
        NetworkInterface device = owner != null ? owner : NetworkInterface.getByName(multicast.device());
        if (device == null) {
            throw new IOException("network device " + multicast.device() + " does not exist");
        }
        if (device.getIndex() != joinedDevice) {
            InetAddress address = InetAddress.getByName(multicast.group());
            shared.setOption(StandardSocketOptions.IP_MULTICAST_IF, device);
            shared.setOption(StandardSocketOptions.IP_MULTICAST_TTL, multicast.ttl());
            Util.close(group);
            group = open(channel -> channel.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(new InetSocketAddress(address, multicast.port()))
                    .join(address, device));
            groupAddress = new InetSocketAddress(address, multicast.port());
            joinedDevice = device.getIndex();
        }
    }

    boolean isGroup(SelectableChannel channel) {
        return channel.equals(group);
    }

    void sendToGroup(List<byte[]> datagrams) {
        InetSocketAddress to = groupAddress;
        if (to != null) {
            datagrams.forEach(datagram -> send(shared, to, datagram));
        }
    }

    /** Drops what cannot be sent. The protocols above retransmit it. */
    void send(InetSocketAddress to, List<byte[]> datagrams) {
        DatagramChannel known = peers.get(to);
        DatagramChannel channel = known != null ? known : connect(to);
        for (byte[] datagram : datagrams) {
            // The first attempt can fail with the ICMP error of an earlier datagram.
            boolean sent = send(channel, to, datagram);
            if (!sent && !send(channel, to, datagram)) {
                return;
            }
        }
    }

    private static boolean send(DatagramChannel channel, InetSocketAddress to, byte[] datagram) {
        try {
            return channel.send(ByteBuffer.wrap(datagram), to) > 0;
        } catch (IOException | UnsupportedAddressTypeException e) {
            log.trace("cannot send to {}", to, e);
            return false;
        }
    }

    private synchronized DatagramChannel connect(InetSocketAddress to) {
        if (!peers.containsKey(to) && peers.size() < MAX_PEER_SOCKETS) {
            try {
                try {
                    allowSharing(true);
                    peers.put(
                            to,
                            open(channel -> channel.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                                    .bind(local)
                                    .connect(to)));
                } finally {
                    allowSharing(false); // or any other program could bind to the port
                }
            } catch (IOException e) {
                log.trace("cannot open a socket for {}", to, e);
            }
        }
        return peers.getOrDefault(to, shared);
    }

    private void allowSharing(boolean allowed) throws IOException {
        shared.setOption(StandardSocketOptions.SO_REUSEADDR, allowed);
        for (DatagramChannel channel : peers.values()) {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, allowed);
        }
    }

    @Override
    public synchronized void close() {
        Util.close(shared, group);
        peers.values().forEach(Util::close);
    }
}
