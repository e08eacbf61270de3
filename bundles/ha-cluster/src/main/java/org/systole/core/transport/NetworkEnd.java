package org.systole.core.transport;

import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings.Transport;

/** This node's end of one network: the sockets for heartbeats there. */
final class NetworkEnd implements Closeable {
    private static final int LARGEST_PACKET = 9000;
    private static final int IPV4_HEADERS = 28;
    private static final int IPV6_HEADERS = 48;
    private static final int MAX_TARGETS = 256;
    private static final long MTU_VALID_MILLIS = 2000;

    private final Transport network;
    private final InetAddress own;
    private final List<DatagramChannel> channels = new ArrayList<>();
    private final List<InetSocketAddress> targets = new ArrayList<>();
    private int mtu;
    private long mtuValidUntil;

    private NetworkEnd(Transport network, InetAddress own) {
        this.network = network;
        this.own = own;
    }

    /** The port of heartbeats, beside that of a network's medium. */
    static int port(Transport network) {
        return network.port() + Ports.BESIDE <= Ports.LAST
                ? network.port() + Ports.BESIDE
                : network.port() - Ports.BESIDE;
    }

    /** @throws IOException if the network is not there, or the port is taken */
    static NetworkEnd open(Transport network, LocalNetwork machine, Selector selector) throws IOException {
        NetworkEnd end = new NetworkEnd(network, InetAddress.getByName(own(network, machine)));
        try {
            end.open(selector);
            return end;
        } catch (IOException | RuntimeException e) {
            end.close();
            throw e instanceof IOException io ? io : new IOException(e.toString(), e);
        }
    }

    private static String own(Transport network, LocalNetwork machine) throws IOException {
        if (!network.bindAddress().isBlank()) {
            return network.bindAddress();
        }
        Optional<String> found = network instanceof Transport.Unicast unicast
                ? unicast.peers().stream()
                        .filter(address -> machine.deviceOf(address).isPresent())
                        .findFirst()
                : machine
                        .addressesLike(((Transport.Multicast) network).group())
                        .getOrDefault(((Transport.Multicast) network).device(), List.of())
                        .stream()
                        .findFirst();
        return found.orElseThrow(() -> new IOException("this machine has no address on that network"));
    }

    private void open(Selector selector) throws IOException {
        int port = port(network);
        DatagramChannel speaking = channel(selector);
        speaking.bind(new InetSocketAddress(own, port));
        if (network instanceof Transport.Multicast multicast) {
            NetworkInterface device = NetworkInterface.getByInetAddress(own);
            speaking.setOption(StandardSocketOptions.IP_MULTICAST_IF, device);
            speaking.setOption(StandardSocketOptions.IP_MULTICAST_TTL, multicast.ttl());
            InetAddress group = InetAddress.getByName(multicast.group());
            DatagramChannel hearing = channel(selector);
            hearing.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            hearing.bind(new InetSocketAddress(group, port));
            hearing.join(group, device);
            targets.add(new InetSocketAddress(group, port));
        } else {
            for (String peer : ((Transport.Unicast) network).peers()) {
                InetAddress address = InetAddress.getByName(peer);
                if (!address.equals(own)) {
                    targets.add(new InetSocketAddress(address, port));
                }
            }
        }
    }

    private DatagramChannel channel(Selector selector) throws IOException {
        DatagramChannel channel = DatagramChannel.open(
                own instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
        channels.add(channel);
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, this);
        return channel;
    }

    InetAddress own() {
        return own;
    }

    /** How large a packet the device passes, as far as anybody uses that; 0 if the device does not say. */
    int packet(long nowMillis) {
        if (nowMillis >= mtuValidUntil) {
            mtu = readMtu();
            mtuValidUntil = nowMillis + MTU_VALID_MILLIS;
        }
        return mtu;
    }

    /** A node that was added after this one started is not in its settings. */
    void addTarget(InetAddress peer) {
        InetSocketAddress target = new InetSocketAddress(peer, port(network));
        if (network instanceof Transport.Unicast && targets.size() < MAX_TARGETS && !targets.contains(target)) {
            targets.add(target);
        }
    }

    /** This lists all addresses of the machine. */
    private int readMtu() {
        try {
            NetworkInterface device = NetworkInterface.getByInetAddress(own);
            return device == null ? 0 : Math.min(LARGEST_PACKET, device.getMTU());
        } catch (SocketException e) {
            Heartbeats.log.trace("cannot determine the MTU of the device of {}", own, e);
            return 0;
        }
    }

    /** What of each packet is IP's and UDP's. */
    int headers() {
        return own instanceof Inet4Address ? IPV4_HEADERS : IPV6_HEADERS;
    }

    /**
     * What cannot be sent is silence for the others, and they say so.
     *
     * @param spared addresses that need not get it
     */
    void send(byte[] bytes, Set<String> spared) {
        for (InetSocketAddress target : targets) {
            if (spared.isEmpty() || !spared.contains(target.getAddress().getHostAddress())) {
                sendTo(target.getAddress(), bytes);
            }
        }
    }

    void sendTo(InetAddress target, byte[] bytes) {
        try {
            channels.get(0).send(ByteBuffer.wrap(bytes), new InetSocketAddress(target, port(network)));
        } catch (IOException e) {
            Heartbeats.log.trace("cannot send a heartbeat to {}", target, e);
        }
    }

    @Override
    public void close() throws IOException {
        for (DatagramChannel channel : channels) {
            channel.close();
        }
    }
}
