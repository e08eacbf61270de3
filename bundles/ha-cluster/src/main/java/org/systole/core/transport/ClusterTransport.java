package org.systole.core.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
import org.jgroups.stack.MessageProcessingPolicy;
import org.jgroups.util.MessageBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.settings.Addresses;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;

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
    private final PacketCodec codec;
    private final ClusterSockets sockets;
    private final PeerAddresses peers = new PeerAddresses();
    private final PortTraffic traffic = new PortTraffic();
    private final List<String> networkNames;

    private Optional<KnownHosts> hosts = Optional.empty();
    private volatile IpAddress primary;
    private volatile boolean muted;
    private volatile boolean hasPeers;

    /** When a multicast of another node arrived, or when one could first be expected. */
    private volatile long lastMulticast;

    ClusterTransport(NodeSettings settings, SealedBox box, SealReports reports) throws IOException {
        this.networks = settings.allNetworks();
        this.primaryNetwork = settings.primaryNetwork();
        this.networkNames = settings.networkNames();
        this.codec = new PacketCodec(box, reports, networks.size() > 1);
        this.sockets = new ClusterSockets(networks);
        // Sending never blocks, so it needs no thread of its own.
        setBundler(new NoBundler());
    }

    /** With {@code ucast}, the addresses at which other nodes may be. */
    void use(KnownHosts known) {
        hosts = Optional.of(known);
    }

    void deliverWith(MessageProcessingPolicy policy) {
        message_processing_policy = null; // or JGroups replaces it with the one of that name
        msgProcessingPolicy(policy);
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
        sockets.start(datagram -> {
            if (datagram.multicast()) {
                lastMulticast = millis();
            }
            accept(
                    datagram.network(),
                    new IpAddress(datagram.sender()),
                    datagram.content().array());
        });
    }

    @Override
    public void destroy() {
        closeSockets();
        super.destroy();
    }

    void closeSockets() {
        muted = true;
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
        traffic.heartbeat(node, network, source, millis());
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

    /** Counts and reports bytes on the port of {@code ConnectionWatch}, to which no node sends any. */
    void refuse(Address sender) {
        codec.refuse(sender);
    }

    @Override
    public Object down(Event event) {
        Object result = super.down(event);
        if (event.getType() == Event.VIEW_CHANGE) {
            if (!hasPeers) {
                expectMulticast();
            }
            hasPeers = event.<View>getArg().size() > 1;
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
        List<byte[]> datagrams = codec.encode(data, offset, length);
        for (int network = 0; network < networks.size(); network++) {
            send(network, recipients, datagrams);
        }
    }

    @Override
    protected void sendToAll(byte[] data, int offset, int length) throws Exception {
        if (!supportsMulticasting()) {
            super.sendToAll(data, offset, length);
            return;
        }
        List<byte[]> datagrams = codec.encode(data, offset, length);
        sockets.port(0).ifPresent(open -> open.sendToGroup(datagrams));
        for (int network = 1; network < networks.size(); network++) {
            for (InetAddress peer : peers.all(network)) {
                send(network, peer, networks.get(network).port(), datagrams);
            }
        }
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

    private void accept(int network, IpAddress sender, byte[] data) {
        traffic.message(network, sender.getIpAddress(), millis());
        Consumer<byte[]> reply = datagram -> send(network, sender.getIpAddress(), sender.getPort(), List.of(datagram));
        if (!muted) {
            codec.decode(sender, data, reply).ifPresent(packet -> receive(sender, packet, 0, packet.length));
        }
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
