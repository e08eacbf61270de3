package org.systole.core.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jgroups.Address;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.PING;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.DiagnosticsHandler;
import org.jgroups.stack.Protocol;
import org.systole.core.heartbeat.Lookouts;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.transport.protocol.Condemnation;
import org.systole.core.transport.protocol.ConnectionWatch;
import org.systole.core.transport.protocol.DirectDelivery;
import org.systole.core.transport.protocol.GuardedGms;
import org.systole.core.transport.protocol.LimitedMulticastRetransmission;
import org.systole.core.transport.protocol.LimitedUnicastRetransmission;
import org.systole.core.transport.protocol.MemberAddress;
import org.systole.core.transport.protocol.MergeGuard;
import org.systole.core.transport.protocol.MergeSearch;
import org.systole.core.transport.protocol.ProtocolTimer;
import org.systole.core.transport.protocol.Relay;
import org.systole.core.transport.protocol.SilenceWatch;
import org.systole.core.transport.protocol.SuspectVerification;
import org.systole.core.transport.protocol.Timings;

/** Lays out the protocols from the network up. Everything binds to one address; JGroups' diagnostics are off. */
public final class StackDesign {
    private static final long FLOW_CREDITS = 4_000_000;
    private static final long SEND_AGAIN_MILLIS = 200;
    /**
     * JGroups retransmits whole fragments, so each must fit one datagram. The other half of that is for the encryption,
     * the headers and two addresses, with node names of up to 30 characters.
     */
    public static final int FRAGMENT_BYTES = PacketCodec.MAX_DATAGRAM_BYTES / 2;

    /** A receiver notices that it lacks the last multicast only from such an announcement, which can be lost too. */
    private static final int LAST_MULTICAST_ANNOUNCEMENTS = 6;
    /**
     * How often a joining node asks who is there while it looks. Of nodes that start together one founds the view, and
     * the others learn it with their next question; asking once, they would look twice as long and in vain.
     */
    private static final int ASKS = 7;

    /** In a large cluster, where so many answer each question that more of them only delay the answers. */
    private static final int ASKS_OF_MANY = 2;

    private final NodeSettings settings;
    private final Timings timings;
    private final SilenceWatch silence;
    private final MergeSearch merging;
    private final Relay relay;
    private final GuardedGms gms;
    private final SuspectVerification doubts = new SuspectVerification(System::nanoTime);
    private final InetAddress bind;

    private final Condemnation condemnation;

    StackDesign(NodeSettings settings) throws IOException {
        this.settings = settings;
        this.timings = Timings.of(settings.keepalive(), settings.deadtime());
        this.silence = new SilenceWatch(timings);
        this.merging = new MergeSearch(settings.nodes().size());
        this.relay = new Relay(settings.self(), settings.nodes(), timings);
        this.gms = new GuardedGms(settings.nodes().size(), timings);
        this.condemnation = new Condemnation(merging.leftBehind());
        this.bind = bindAddress(settings);
        merging.onAlone(silence.departed()::onAlone);
        merging.onSameView(silence.departed()::onSameView);
        doubts.ignoreResponsesOf(silence.departed()::contains);
        doubts.waitAtLeast(silence::nanosUntilDeadtime);
        waitForMerges(timings);
    }

    /** In the stack that was made: how often this node says that it lives, and which silence means an end. */
    void use(Duration keepalive, Duration deadtime) {
        Timings next = Timings.of(keepalive, deadtime);
        doubts.setTimeout(next.verify());
        silence.use(next);
        relay.use(next);
        gms.use(next);
        waitForMerges(next);
    }

    private void waitForMerges(Timings by) {
        double crowd = Timings.crowd(settings.nodes().size());
        merging.use(by);
        merging.leftBehind().patience(Math.round(by.silence() * crowd));
    }

    /** From now on the cluster has so many nodes. */
    void nodes(int now) {
        merging.nodes(now);
        gms.nodes(now);
    }

    void onHeard(ObjLongConsumer<MemberAddress> listener) {
        silence.onHeard(listener);
    }

    /** Who is told of members that are silent, or hold another view. */
    void onDoubt(Consumer<List<Address>> listener) {
        silence.onDoubt(listener);
        merging.leftBehind().onDoubt(listener);
    }

    /** The address everything binds to. */
    InetAddress bind() {
        return bind;
    }

    /** Routes around broken links between two nodes. */
    Relay relay() {
        return relay;
    }

    /** Where verdicts enter that come from elsewhere. */
    Condemnation condemnation() {
        return condemnation;
    }

    /**
     * @param admission stands below the view protocol and may refuse those who want to join
     * @param above what stands on top: the replicated log
     */
    List<Protocol> protocols(ClusterTransport transport, Protocol admission, List<Protocol> above) throws IOException {
        List<Protocol> stack = new ArrayList<>();
        boolean multicast = settings.transport() instanceof Transport.Multicast;
        stack.add(configure(transport));
        stack.add(relay);
        stack.add(discovery(transport));
        stack.add(merging);
        stack.add(new ConnectionWatch(relay::isRelayed, transport::refuse)
                .setBindAddress(bind)
                .setOffset(Ports.BESIDE));
        stack.add(silence);
        stack.add(doubts.setTimeout(timings.verify()));
        stack.add(condemnation);
        stack.add(new MergeGuard());
        // A retransmission to each of many busy members only makes them busier.
        long again = Math.round(SEND_AGAIN_MILLIS
                * (multicast ? 1 : Timings.crowd(settings.nodes().size())));
        stack.add(new LimitedMulticastRetransmission()
                .setXmitInterval(again)
                .setResendLastSeqnoMaxTimes(LAST_MULTICAST_ANNOUNCEMENTS));
        stack.add(new LimitedUnicastRetransmission().setXmitInterval(again).setSyncMinInterval(again));
        stack.add(new STABLE().setDesiredAverageGossip(20_000).setMaxBytes(FLOW_CREDITS));
        stack.add(admission);
        stack.add(views());
        stack.add(new UFC().setMaxCredits(FLOW_CREDITS).setMinThreshold(0.4));
        stack.add(new MFC().setMaxCredits(FLOW_CREDITS).setMinThreshold(0.4));
        stack.add(new FRAG4().setFragSize(FRAGMENT_BYTES));
        stack.addAll(above);
        return stack;
    }

    private GMS views() {
        int nodes = settings.nodes().size();
        double crowd = Timings.crowd(nodes);
        return gms
                // Who gives up too soon founds a view of its own, and merging these costs more than waiting.
                .setJoinTimeout(Math.round(timings.join() * Timings.pairs(nodes)))
                .setLeaveTimeout(500)
                .setMergeTimeout(Math.round(2000 * crowd))
                .printLocalAddress(false)
                .printPhysicalAddress(false)
                .logViewWarnings(false);
    }

    private Protocol discovery(ClusterTransport transport) throws IOException {
        boolean large = Lookouts.isLarge(settings.nodes().size());
        int asks = large ? ASKS_OF_MANY : ASKS;
        if (settings.transport() instanceof Transport.Unicast unicast) {
            List<InetSocketAddress> peers = new ArrayList<>();
            for (String peer : unicast.peers()) {
                peers.add(new InetSocketAddress(InetAddress.getByName(peer), unicast.port()));
            }
            KnownHosts hosts = new KnownHosts();
            merging.among(hosts::all);
            transport.use(hosts);
            // Who joins has asked everybody. Telling each member of each once more takes a message for each pair.
            return hosts.initialHosts(peers)
                    .portRange(0)
                    .sendCacheOnJoin(!large)
                    .numDiscoveryRuns(asks);
        }
        return new PING().numDiscoveryRuns(asks);
    }

    private TP configure(ClusterTransport transport) throws IOException {
        transport.setBindPort(settings.transport().port());
        transport.setBindAddress(bind);
        // A virtual thread that computes is not preempted, so it could delay heartbeats. Thread dumps also omit it.
        transport.useVirtualThreads(false);
        transport.setTimer(new ProtocolTimer(transport));
        transport.deliverWith(new DirectDelivery(silence::hasSuspects));
        transport.getThreadPool().setMinThreads(2).setMaxThreads(64).setKeepAliveTime(30_000);
        try {
            transport.setDiagnosticsHandler(new DiagnosticsHandler().setEnabled(false));
        } catch (Exception e) {
            throw new IOException("JGroups' diagnostics could not be turned off", e);
        }
        return transport;
    }

    private static InetAddress bindAddress(NodeSettings settings) throws IOException {
        Transport transport = settings.allNetworks().get(settings.primaryNetwork());
        if (!transport.bindAddress().isBlank()) {
            return InetAddress.getByName(transport.bindAddress());
        }
        if (transport instanceof Transport.Unicast unicast) {
            int position = settings.nodes().indexOf(settings.self());
            if (position >= 0 && position < unicast.peers().size()) {
                return InetAddress.getByName(unicast.peers().get(position));
            }
            throw new IOException("the ucast list has no address for " + settings.self() + "; it has "
                    + unicast.peers().size() + " for " + settings.nodes().size() + " nodes");
        }
        String device = ((Transport.Multicast) transport).device();
        NetworkInterface found = NetworkInterface.getByName(device);
        if (found == null) {
            throw new IOException(
                    "network device '" + device + "' does not exist; see 'ip link' and the mcast line of ha.cf");
        }
        return Collections.list(found.getInetAddresses()).stream()
                .filter(address -> address.getAddress().length == 4)
                .findFirst()
                .orElseThrow(() -> new IOException("network device '" + device + "' has no IPv4 address; assign one"));
    }
}
