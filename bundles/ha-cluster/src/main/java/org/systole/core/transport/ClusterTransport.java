package org.systole.core.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Global;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.protocols.NoBundler;
import org.jgroups.protocols.TP;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MessageBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.settings.Addresses;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;

/**
 * The JGroups transport for {@code ucast} and {@code mcast}. It sends every packet over all networks, so the failure or
 * repair of one needs no reaction. JGroups parses only what {@link PacketCodec} has authenticated.
 */
final class ClusterTransport extends TP {
    private static final Logger logger = LoggerFactory.getLogger(ClusterTransport.class);

    static {
        // No message needs Java serialization, so not even a member may use it.
        System.setProperty(Global.DESERIALIZATION_FILTER, "!*");
    }

    private final List<Transport> networks;
    private final int primaryNetwork;
    private final FormatSwitch formats;
    private final PacketCodec codec;
    private final ClusterSockets sockets;
    private final PeerAddresses peers = new PeerAddresses();
    private final PortTraffic traffic = new PortTraffic();
    private final List<String> networkNames;

    /** The networks that drop large packets. */
    private final Set<Integer> smallMtu = ConcurrentHashMap.newKeySet();

    private Optional<KnownHosts> hosts = Optional.empty();
    private BooleanSupplier relayWasUsed = () -> false;
    private volatile Optional<LegacyTcp> tcp = Optional.empty();
    private volatile IpAddress primary;
    private volatile boolean sendsDuplicates;
    private volatile boolean muted;
    private volatile boolean hasPeers;

    /** When a multicast of another node arrived, or when one could first be expected. */
    private volatile long lastMulticast;

    ClusterTransport(NodeSettings settings, SealedBox box, SealReports reports, FormatSwitch formats)
            throws IOException {
        this.networks = settings.allNetworks();
        this.primaryNetwork = settings.primaryNetwork();
        this.networkNames = settings.networkNames();
        this.formats = formats;
        this.sendsDuplicates = networks.size() > 1;
        this.codec = new PacketCodec(
                box, reports, () -> sendsDuplicates || relayWasUsed.getAsBoolean(), formats::heardOutdated);
        this.sockets = new ClusterSockets(networks);
        // Sending never blocks, so it needs no thread of its own.
        setBundler(new NoBundler());
    }

    /** With {@code ucast}, the addresses at which other nodes may be. */
    void use(KnownHosts known) {
        hosts = Optional.of(known);
    }

    /** A TCP connection that recovers after the relay was needed delivers outdated packets, which are no replay. */
    void use(Relay relay) {
        relayWasUsed = relay::wasUsed;
    }

    @Override
    public boolean supportsMulticasting() {
        return networks.get(0) instanceof Transport.Multicast;
    }

    @Override
    protected PhysicalAddress getPhysicalAddress() {
        return primary;
    }

    @Override
    protected boolean addPhysicalAddressToCache(Address logical, PhysicalAddress physical, boolean overwrite) {
        return super.addPhysicalAddressToCache(logical, LocalScope.of(physical, bind_addr), overwrite);
    }

    @Override
    public void start() throws Exception {
        int port = sockets.open(primaryNetwork, bind_addr).local().getPort();
        primary = new IpAddress(bind_addr, primaryNetwork == 0 ? port : bind_port);
        super.start();
    }

    @Override
    protected void handleConnect() throws Exception {
        super.handleConnect();
        updateTcp();
        sockets.start(datagram -> {
            if (datagram.multicast()) {
                lastMulticast = millis();
            }
            accept(
                    datagram.network(),
                    new IpAddress(datagram.sender()),
                    datagram.content().array());
        });
        formats.start(timer, probe -> {
            probe.ifPresent(this::sendProbe);
            try {
                updateTcp();
            } catch (Exception e) {
                logger.debug("cannot open TCP port {}; retrying", bind_port, e);
            }
        });
    }

    private synchronized void updateTcp() throws Exception {
        if (supportsMulticasting() || !formats.readsLegacy() || muted) {
            closeTcp();
        } else if (tcp.isEmpty()) {
            tcp = Optional.of(new LegacyTcp(primary, (sender, frame) -> accept(0, (IpAddress) sender, frame)));
        }
    }

    private synchronized void closeTcp() {
        Optional<LegacyTcp> open = tcp;
        tcp = Optional.empty();
        open.ifPresent(LegacyTcp::close);
    }

    @Override
    public void destroy() {
        closeSockets();
        super.destroy();
    }

    void closeSockets() {
        muted = true;
        closeTcp();
        sockets.close();
    }

    /** Drops all messages from now on, in both directions. */
    void mute() {
        muted = true;
    }

    boolean isMuted() {
        return muted;
    }

    /** This node has this address on the network. */
    void opened(int network, InetAddress own) {
        try {
            sockets.open(network, own);
        } catch (IOException e) {
            logger.warn(
                    "SY-1105 UDP port {} of {} cannot be used: {}",
                    networks.get(network).port(),
                    Addresses.text(own),
                    e.getMessage());
        }
    }

    /** A heartbeat of the node with this primary address has come from that source. */
    void heard(NodeId node, InetAddress itsPrimary, int network, InetAddress source) {
        if (formats.format() == WireFormat.CURRENT) { // earlier releases use one network at a time
            traffic.heartbeat(node, network, source, millis());
        }
        if (peers.heard(node, itsPrimary, network, source)) {
            hosts.ifPresent(known -> known.add(LocalScope.of(new IpAddress(itsPrimary, bind_port), bind_addr)));
        }
    }

    boolean hasFirstNetwork() {
        return sockets.port(0).isPresent();
    }

    /** One problem for each network on which the cluster port receives nothing from some nodes. */
    List<String> portProblems() {
        return traffic.blocked(millis()).entrySet().stream()
                .map(blocked -> networkNames.get(blocked.getKey()) + " delivers heartbeats from "
                        + String.join(", ", blocked.getValue()) + ", but nothing to UDP port "
                        + networks.get(blocked.getKey()).port() + ", so it is no fallback")
                .toList();
    }

    /** Restarts the wait for a multicast, because none could arrive until now. */
    void expectMulticast() {
        lastMulticast = millis();
    }

    /** Members stay connected without multicast, so only this shows that it has failed. */
    Optional<String> multicastProblem(long silenceMillis) {
        return networks.get(0) instanceof Transport.Multicast multicast
                        && hasPeers
                        && millis() - lastMulticast > silenceMillis
                ? Optional.of(networkNames.get(0) + " delivers no multicast for " + multicast.group()
                        + ", so a node that restarts may be unable to rejoin. Allow IGMP and that group in the"
                        + " firewalls and switches, or use ucast")
                : Optional.empty();
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    void dropsLargePackets(int network, boolean drops) {
        if (drops) {
            sendsDuplicates = true;
            smallMtu.add(network);
        } else {
            smallMtu.remove(network);
        }
    }

    /** Bytes have arrived on the port of {@link ConnectionWatch}. Returns whether an earlier release may send some. */
    boolean acceptsHandshake(Address sender) {
        boolean accepted = formats.readsLegacy();
        if (!accepted) {
            codec.refuse(sender);
        }
        return accepted;
    }

    @Override
    public Object down(Event event) {
        Object result = super.down(event);
        if (event.getType() == Event.VIEW_CHANGE) {
            if (!hasPeers) {
                expectMulticast();
            }
            hasPeers = event.<View>getArg().size() > 1;
            tcp.ifPresent(open -> open.retainAll(event.<View>getArg().getMembers().stream()
                    .<Address>map(this::getPhysicalAddressFromCache)
                    .filter(Objects::nonNull)
                    .toList()));
        }
        return result;
    }

    @Override
    public Object down(Message message) {
        return muted ? null : super.down(message);
    }

    @Override
    public void sendUnicast(PhysicalAddress to, byte[] data, int offset, int length) {
        sendUnicasts(List.of(to), data, offset, length);
    }

    @Override
    protected void sendUnicasts(List<PhysicalAddress> recipients, byte[] data, int offset, int length) {
        for (WireFormat format : formats.formatsToSend()) {
            sendEncoded(recipients, format, encode(format, data, offset, length));
        }
    }

    private void sendEncoded(List<PhysicalAddress> recipients, WireFormat format, List<byte[]> encoded) {
        if (format == WireFormat.LEGACY && !supportsMulticasting()) {
            tcp.ifPresent(open -> recipients.forEach(to -> open.send(to, encoded.get(0))));
            if (networks.size() == 1 && smallMtu.isEmpty()) {
                return; // earlier releases would report a second copy as a replay
            }
        }
        for (int network = 0; network < networks.size(); network++) {
            send(network, recipients, fit(network, format, encoded));
        }
    }

    @Override
    protected void sendToAll(byte[] data, int offset, int length) throws Exception {
        if (!supportsMulticasting()) {
            super.sendToAll(data, offset, length);
            return;
        }
        for (WireFormat format : formats.formatsToSend()) {
            List<byte[]> encoded = encode(format, data, offset, length);
            for (int network = 0; network < networks.size(); network++) {
                broadcast(network, fit(network, format, encoded));
            }
        }
    }

    private List<byte[]> encode(WireFormat format, byte[] data, int offset, int length) {
        return format == WireFormat.CURRENT
                ? codec.encode(data, offset, length)
                : List.of(codec.encodeLegacy(data, offset, length));
    }

    private List<byte[]> fit(int network, WireFormat format, List<byte[]> encoded) {
        return format == WireFormat.LEGACY && smallMtu.contains(network) ? codec.splitLegacy(encoded.get(0)) : encoded;
    }

    private void send(int network, Collection<PhysicalAddress> recipients, List<byte[]> datagrams) {
        for (PhysicalAddress to : recipients) {
            int port = network == 0 ? to.getPort() : networks.get(network).port();
            peers.on(network, to.getIpAddress()).ifPresent(address -> send(network, address, port, datagrams));
        }
    }

    private void send(int network, InetAddress address, int port, List<byte[]> datagrams) {
        InetSocketAddress to = new InetSocketAddress(address, port);
        sockets.port(network).filter(open -> !open.local().equals(to)).ifPresent(open -> open.send(to, datagrams));
    }

    private void broadcast(int network, List<byte[]> datagrams) {
        if (network > 0) {
            peers.all(network)
                    .forEach(address ->
                            send(network, address, networks.get(network).port(), datagrams));
        } else if (hosts.isPresent()) {
            send(0, hosts.get().all(), datagrams);
        } else {
            sockets.port(0).ifPresent(open -> open.sendToGroup(datagrams));
        }
    }

    /** Encrypted for each network, because a receiver drops the later one of two copies. */
    private void sendProbe(FormatProbe probe) {
        byte[] plain = probe.encode();
        for (int network = 0; network < networks.size() && !muted; network++) {
            broadcast(network, codec.encode(plain, 0, plain.length));
        }
    }

    /** Returns whether the bytes contained an authenticated packet. */
    private boolean accept(int network, IpAddress sender, byte[] data) {
        traffic.message(network, sender.getIpAddress(), millis());
        Consumer<byte[]> reply = datagram -> send(network, sender.getIpAddress(), sender.getPort(), List.of(datagram));
        List<byte[]> packets = muted ? List.of() : codec.decode(sender, data, formats.readsLegacy(), reply);
        for (byte[] packet : packets) {
            if (FormatProbe.isProbe(packet)) {
                FormatProbe.parse(packet)
                        .flatMap(probe -> formats.received(probe, network == 0))
                        .map(FormatProbe::encode)
                        .ifPresent(probe -> codec.encode(probe, 0, probe.length).forEach(reply));
            } else {
                receive(sender, packet, 0, packet.length);
            }
        }
        return !packets.isEmpty();
    }

    @Override
    public void passMessageUp(Message message, boolean checkCluster, boolean multicast, boolean discardOwn) {
        if (!muted) {
            super.passMessageUp(message, checkCluster, multicast, discardOwn);
        }
    }

    @Override
    public void passBatchUp(MessageBatch batch, boolean checkCluster, boolean discardOwn) {
        if (!muted) {
            super.passBatchUp(batch, checkCluster, discardOwn);
        }
    }
}
