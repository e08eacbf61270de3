package org.systole.core.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Beat;
import org.systole.core.heartbeat.Detector.Judgement;
import org.systole.core.settings.Addresses;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.thread.EssentialThread;
import org.systole.core.thread.ExecutorShutdown;
import org.systole.core.transport.encryption.SealFile;
import org.systole.core.transport.encryption.SealMemory;
import org.systole.core.transport.encryption.SealRecollection;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;
import org.systole.core.transport.protocol.BrokenLink;
import org.systole.core.transport.protocol.Condemnation;
import org.systole.core.transport.protocol.ConnectionWatch;
import org.systole.core.transport.protocol.MemberAddress;
import org.systole.core.transport.protocol.MergeSearch;
import org.systole.core.transport.protocol.Timings;

/**
 * The one JGroups channel of a node. A channel lives for one stay in the cluster: who left opens a new one, with a new
 * address. Listeners are called on JGroups' threads and must only queue.
 */
public final class ClusterChannel implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClusterChannel.class);
    static final String CLUSTER = "systole";

    private final JChannel channel;
    private final StackDesign design;
    private final SealedBox box;
    private final ClusterTransport transport;
    private final ScheduledThreadPoolExecutor epochWriter = new ScheduledThreadPoolExecutor(
            1, EssentialThread.factory("systole-epochs"), new ThreadPoolExecutor.DiscardPolicy());
    private final SealReports reports;
    private final InetAddress bind;

    private final Heartbeats heartbeats;
    private final LostNetworks lost;
    private final List<Consumer<View>> viewListeners = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<Address, byte[]>> messageListeners = new CopyOnWriteArrayList<>();

    /**
     * @param self what the address of this stay says of the node
     * @param admission may refuse those who want to join; stands directly below the view protocol
     * @param above protocols on top of the stack, lowest first
     * @throws IOException when the addresses in the settings cannot be used
     */
    public ClusterChannel(NodeSettings settings, MemberAddress self, Protocol admission, List<Protocol> above)
            throws IOException {
        this(settings, self, admission, above, log::warn);
    }

    /** @param refusals takes a sentence about messages that do not open */
    ClusterChannel(
            NodeSettings settings,
            MemberAddress self,
            Protocol admission,
            List<Protocol> above,
            Consumer<String> refusals)
            throws IOException {
        JGroupsLogs.install();
        this.design = new StackDesign(settings);
        this.bind = design.bind();
        this.reports = new SealReports(refusals, System::nanoTime);
        SealFile memory = new SealFile(settings.base().resolve("var").resolve("seal-epochs"), epochWriter);
        String label = self.node() + "@" + Addresses.text(bind);
        this.box = new SealedBox(
                settings.keys(), CLUSTER, label, self.incarnation().uuid(), memory);
        this.transport = new ClusterTransport(settings, box, reports);
        this.lost = new LostNetworks(settings);
        try {
            this.channel = new JChannel(design.protocols(transport, admission, above));
            this.heartbeats = heartbeats(settings, label, self, memory, design);
        } catch (Exception e) {
            transport.closeSockets();
            throw new IOException("cannot create the cluster channel: " + e.getMessage(), e);
        }
        channel.setName(self.node().value());
        channel.addAddressGenerator(self::generate);
        channel.setReceiver(new Receiver() {
            @Override
            public void viewAccepted(View view) {
                if (transport.isMuted()) {
                    return; // it was held up, and is out of date
                }
                Set<NodeId> members = names(view.getMembers());
                heartbeats.members(members);
                design.relay().members(members);
                viewListeners.forEach(listener -> listener.accept(view));
            }

            @Override
            public void receive(Message message) {
                byte[] bytes = message.getPayload();
                messageListeners.forEach(listener -> listener.accept(message.getSrc(), bytes));
            }
        });
    }

    private Heartbeats heartbeats(
            NodeSettings settings, String label, MemberAddress self, SealMemory memory, StackDesign design)
            throws IOException {
        SealMemory brief = new SealRecollection(memory.nextOwnEpoch());
        SealedBox heartbeatBox = new SealedBox(
                settings.keys(),
                CLUSTER + " heartbeat",
                label,
                self.incarnation().uuid(),
                brief);
        return new Heartbeats(
                settings, Addresses.text(bind), heartbeatBox, reports, new Follower(design.condemnation()));
    }

    /** Carries out what follows from heartbeats. */
    private final class Follower implements Heartbeats.Follower {
        private final Condemnation condemnation;

        Follower(Condemnation condemnation) {
            this.condemnation = condemnation;
        }

        @Override
        public void condemn(NodeId node) {
            condemnation.condemn(node);
        }

        @Override
        public void judged(Judgement judgement) {
            transport.expectMulticast();
            lost.judged(judgement.losses());
        }

        @Override
        public void sized(int network, SortedMap<NodeId, Integer> lostPackets) {
            lost.sized(network, lostPackets);
        }

        @Override
        public void opened(int network, InetAddress own) {
            transport.opened(network, own);
        }

        @Override
        public void heard(Beat beat, int network, InetAddress source) throws UnknownHostException {
            transport.heard(beat.from(), InetAddress.getByName(beat.home()), network, source);
        }
    }

    /**
     * Has everything pass this protocol, between the transport and discovery; before {@link #connect}.
     *
     * @param foreign whether the protocol would drop a message; applied to those that were relayed
     */
    public void screen(Protocol border, Predicate<Message> foreign) {
        design.relay().dropIf(foreign);
        channel.getProtocolStack().insertProtocolInStack(border, transport, ProtocolStack.Position.ABOVE);
    }

    /**
     * Joins, or founds a view of its own when nobody answers; blocks for about a second.
     *
     * @throws IOException when the network cannot be used, or a member refused this node; the message says why
     */
    public void connect() throws IOException {
        heartbeats.start();
        try {
            channel.connect(CLUSTER);
        } catch (Exception e) {
            throw new IOException(reason(e), e);
        }
    }

    /** The address of this stay; null before {@link #connect}. */
    public Address address() {
        return channel.getAddress();
    }

    /** The newest view; null before the first. */
    public View view() {
        return channel.getView();
    }

    /** The local address everything binds to. */
    public InetAddress bind() {
        return bind;
    }

    private static Set<NodeId> names(List<Address> members) {
        return members.stream()
                .flatMap(member -> MemberAddress.of(member).stream())
                .map(MemberAddress::node)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Networks that do not reach every member, while another one does. */
    public List<LostNetwork> lostNetworks() {
        return lost.now();
    }

    /** Nodes that this one reaches only through others. */
    public List<BrokenLink> brokenLinks() {
        return design.relay().brokenLinks();
    }

    /** Networks that do not pass what their devices say, a sentence each. */
    public List<String> narrowNetworks() {
        return lost.narrow();
    }

    /** The ports that are blocked, or in use by another program, and multicast that does not arrive. */
    public List<String> portProblems() {
        ConnectionWatch watch = channel.getProtocolStack().findProtocol(ConnectionWatch.class);
        Optional<MergeSearch> merging =
                Optional.ofNullable(channel.getProtocolStack().findProtocol(MergeSearch.class));
        return Stream.of(
                        transport.portProblems().stream(),
                        merging
                                .filter(search -> lost.now().isEmpty())
                                .map(MergeSearch::longestSilenceMillis)
                                .flatMap(transport::multicastProblem)
                                .stream(),
                        Optional.ofNullable(watch).flatMap(ConnectionWatch::problem).stream())
                .flatMap(problems -> problems)
                .toList();
    }

    public boolean hasFirstNetwork() {
        return transport.hasFirstNetwork();
    }

    /** Notifies one listener of each node that is heard to use wire format 1. */
    public void onOlderPeer(Consumer<String> listener) {
        reports.onOlderPeer(listener);
    }

    /** Within this time, a running voter sends several heartbeats and a worker connects. */
    public static Duration timeToHearAll(NodeSettings settings) {
        return settings.keepalive()
                .plusMillis(Math.round(2000 * Timings.crowd(settings.nodes().size())));
    }

    /** How many messages were dropped because they did not open. */
    public long refusedMessages() {
        return reports.total();
    }

    /** From now on the cluster has these nodes. */
    public void nodes(Collection<NodeId> now) {
        heartbeats.nodes(now);
        design.relay().nodes(now);
        design.nodes(now.size());
    }

    /** Goes by these times from now on. */
    public void use(Duration keepalive, Duration deadtime) {
        design.use(keepalive, deadtime);
        heartbeats.deadtime(deadtime.toMillis());
    }

    /** Uses these keys from now on. */
    public void use(KeyRing keys) {
        box.use(keys);
        heartbeats.use(keys);
    }

    /** Tells of every view from now on. */
    public void onView(Consumer<View> listener) {
        viewListeners.add(listener);
    }

    /** Tells one listener of members that are silent, or that hold another view, as long as this one has them. */
    public void onDoubt(Consumer<SortedSet<NodeId>> listener) {
        design.onDoubt(members -> listener.accept(new TreeSet<>(names(members))));
    }

    /** Notifies one listener of each sign of life of a member, with its {@link System#nanoTime}; must not block. */
    public void onHeard(ObjLongConsumer<MemberAddress> listener) {
        design.onHeard(listener);
    }

    /** Notifies one listener of members whose process has probably exited, before the view loses them. */
    public void onExit(Consumer<NodeId> listener) {
        ConnectionWatch watch = channel.getProtocolStack().findProtocol(ConnectionWatch.class);
        if (watch != null) {
            watch.onClosed(members -> names(members).forEach(listener));
        }
    }

    /** Tells of every message sent with {@link #send}. */
    public void onMessage(BiConsumer<Address, byte[]> listener) {
        messageListeners.add(listener);
    }

    /** Sends to one member, out of order with other messages. */
    public void send(Address to, byte[] bytes) throws IOException {
        try {
            channel.send(new BytesMessage(to, bytes).setFlag(Message.Flag.OOB));
        } catch (Exception e) {
            throw new IOException("sending to " + MemberAddress.nameOf(to) + " failed: " + e.getMessage(), e);
        }
    }

    /** Permanently stops sending and receiving, without waiting for any lock. The channel must still be closed. */
    public void mute() {
        transport.mute();
    }

    @Override
    public void close() {
        heartbeats.close(); // first, because leaving may take a while
        channel.close();
        ExecutorShutdown.finishDueTasks(epochWriter);
    }

    private String reason(Exception e) {
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof SecurityException) {
            return cause.getMessage();
        }
        return "cannot join the cluster on " + bind.getHostAddress() + ": " + cause;
    }
}
