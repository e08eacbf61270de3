package org.systole.core.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Attention;
import org.systole.core.heartbeat.Beat;
import org.systole.core.heartbeat.Detector;
import org.systole.core.heartbeat.Detector.Judgement;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.thread.EssentialThread;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;
import org.systole.core.transport.protocol.Timings;

/**
 * Says on every network several times a second that this node lives, and hears the others. One thread does nothing else
 * and waits for nobody. With a single network the group communication hears as much, so there it only tests how
 * large packets may be.
 */
final class Heartbeats implements AutoCloseable {
    static final Logger log = LoggerFactory.getLogger(Heartbeats.class);

    private static final long BEAT_MILLIS = 100;
    private static final long LOOK_MILLIS = 50;
    private static final long SLOW_BEAT_MILLIS = 500;

    /** The cluster sends no large packets, so a wrong MTU is only reported, and that can wait. */
    private static final int DIAGNOSIS_SLOWDOWN = 5;

    private static final long OPEN_AGAIN_MILLIS = 10_000;
    private static final long TRY_AGAIN_MILLIS = 1000;
    private static final long END_MILLIS = 1000;

    private final List<Transport> networks = new ArrayList<>();

    /** With one network, the test of the packet size takes so many times as long. */
    private final int slower;

    private final Detector detector;
    private final SealedBox box;
    private final SealReports reports;
    private final Follower follower;
    private final Selector selector;
    private final KernelLooks looks;
    private final List<Optional<NetworkEnd>> ends = new ArrayList<>();
    private final List<Long> heard = new ArrayList<>();
    private final List<PacketSizes> sizes = new ArrayList<>();
    private final Map<Integer, SortedMap<NodeId, Integer>> narrow = new TreeMap<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(Ports.LAST);
    private final Thread thread = new EssentialThread(this::run, "systole-heartbeat");
    private volatile Set<NodeId> members = Set.of();
    private final AtomicReference<Collection<NodeId>> changed = new AtomicReference<>();
    private final AtomicReference<Long> deadtime = new AtomicReference<>();
    private volatile boolean closed;
    private long listened;
    private Judgement last = new Judgement(new TreeSet<>(), new TreeSet<>(), List.of(), List.of(), new TreeSet<>());

    /** Acts on what is heard; called on the heartbeat thread and must only queue. */
    interface Follower {
        /** A majority holds this member gone. */
        void condemn(NodeId node);

        /** Which networks reach whom has changed. */
        void judged(Judgement judgement);

        /**
         * Whether a network passes packets as large as its devices say has changed.
         *
         * @param lost whose large packets do not come here, and how large they are
         */
        void sized(int network, SortedMap<NodeId, Integer> lost);

        /** This node has this address on a network from now on. */
        void opened(int network, InetAddress own);

        /** An authenticated heartbeat has come from this address. */
        void heard(Beat beat, int network, InetAddress source) throws UnknownHostException;
    }

    /** @param home this node's primary address */
    Heartbeats(NodeSettings settings, String home, SealedBox box, SealReports reports, Follower follower)
            throws IOException {
        networks.addAll(settings.allNetworks());
        this.detector = new Detector(new Detector.Settings(
                settings.self(),
                home,
                settings.nodes(),
                settings.networks().physical(),
                networks.size(),
                settings.deadtime().toMillis()));
        this.slower = several()
                ? 1
                : Math.max(
                        DIAGNOSIS_SLOWDOWN, (int) Timings.crowd(settings.nodes().size()));
        this.box = box;
        this.reports = reports;
        this.follower = follower;
        this.selector = Selector.open();
        this.looks = new KernelLooks(selector::wakeup);
        networks.forEach(network -> {
            ends.add(Optional.empty());
            sizes.add(new PacketSizes());
            heard.add(-OPEN_AGAIN_MILLIS);
        });
        thread.setPriority(Thread.MAX_PRIORITY);
    }

    void start() {
        thread.start();
    }

    /** From now on the cluster has these nodes. */
    void nodes(Collection<NodeId> now) {
        changed.set(now);
    }

    /** From now on this silence means that a node is dead, in milliseconds. */
    void deadtime(long millis) {
        deadtime.set(millis);
    }

    /** Who is in the view, in its order. */
    void members(Set<NodeId> present) {
        members = new LinkedHashSet<>(present);
    }

    /** Uses these keys from now on. */
    void use(KeyRing keys) {
        box.use(keys);
    }

    private void run() {
        long start = millis();
        Attention attention = new Attention(start);
        long next = 0;
        try {
            while (!closed) {
                long untilBeat = Math.max(1, next - listened);
                selector.select(several() ? Math.min(LOOK_MILLIS, untilBeat) : untilBeat);
                selector.selectedKeys().forEach(this::read);
                selector.selectedKeys().clear();
                for (KernelLooks.Ended ended = looks.next(); ended != null; ended = looks.next()) {
                    detector.looked(ended.look(), ended.answered());
                }
                boolean slept = attention.slept(millis());
                listened = several() ? attention.listened() : millis() - start;
                if (slept) {
                    detector.woke(listened);
                }
                boolean news = several() && judge();
                if (news || listened >= next) {
                    size();
                    beat();
                    next = listened + (several() ? BEAT_MILLIS : SLOW_BEAT_MILLIS * slower);
                }
            }
        } catch (IOException | RuntimeException e) {
            log.error(
                    "SY-1102 Heartbeat processing has stopped; silent nodes are now only declared lost after deadtime.",
                    e);
        } finally {
            release();
        }
    }

    private boolean several() {
        return networks.size() > 1;
    }

    private void size() {
        for (int network = 0; network < sizes.size(); network++) {
            PacketSizes one = sizes.get(network);
            one.forget(detector::rests);
            SortedMap<NodeId, Integer> lost = one.lost(listened / slower);
            if (!lost.equals(narrow.put(network, lost))) {
                follower.sized(network, lost);
            }
        }
        detector.doubts(narrow.values().stream().anyMatch(lost -> !lost.isEmpty()));
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void read(SelectionKey key) {
        NetworkEnd end = (NetworkEnd) key.attachment();
        int network = ends.indexOf(Optional.of(end));
        try {
            for (InetSocketAddress from = receive(key); from != null; from = receive(key)) {
                if (!from.getAddress().equals(end.own())) {
                    take(network, end, from.getAddress());
                }
            }
        } catch (IOException e) {
            log.trace("cannot receive on {}", end.own(), e);
        }
    }

    private InetSocketAddress receive(SelectionKey key) throws IOException {
        buffer.clear();
        return key.isValid() ? (InetSocketAddress) ((DatagramChannel) key.channel()).receive(buffer) : null;
    }

    private void take(int network, NetworkEnd end, InetAddress source) throws UnknownHostException {
        String from = source.getHostAddress();
        SealedBox.Opened opened = box.open(buffer.array(), 0, buffer.position(), reply -> end.sendTo(source, reply));
        if (opened instanceof SealedBox.Opened.Refused refused) {
            reports.refused(refused, () -> from, box::keyNumbers);
            return;
        }
        heard.set(network, listened);
        SealedBox.Opened.Message message = (SealedBox.Opened.Message) opened;
        Optional<Beat> beat = Beat.parse(message.bytes());
        if (beat.isPresent()) {
            detector.heard(network, from, beat.get(), listened);
            sizes.get(network).heard(beat.get().from(), message.bytes(), listened / slower);
            end.addTarget(source);
            follower.heard(beat.get(), network, source);
        }
    }

    /** Whether the others should know at once. */
    private boolean judge() {
        Optional.ofNullable(changed.getAndSet(null)).ifPresent(detector::nodes);
        Optional.ofNullable(deadtime.getAndSet(null)).ifPresent(detector::deadtime);
        Judgement now = detector.judge(members, listened);
        now.looks().forEach(looks::begin);
        for (NodeId node : now.condemned()) {
            if (!last.condemned().contains(node)) {
                log.warn(
                        "SY-1101 A majority considers {} lost: {}; its kernel does not respond",
                        node,
                        detector.evidence(node, listened));
            }
            follower.condemn(node);
        }
        if (!now.losses().equals(last.losses())) {
            follower.judged(now);
        }
        boolean news = !now.gone().equals(last.gone())
                || now.spared().size() < last.spared().size();
        last = now;
        return news;
    }

    private void beat() {
        for (int network = 0; network < networks.size(); network++) {
            if (listened - heard.get(network) >= OPEN_AGAIN_MILLIS) {
                open(network);
            }
            Optional<NetworkEnd> end = ends.get(network);
            if (end.isPresent()) {
                int packet = end.get().packet(listened);
                int room = packet - end.get().headers() - box.overhead();
                byte[] plain = sizes.get(network)
                        .complete(detector.beat(network, listened).encode(), packet, room, listened / slower);
                end.get().send(box.seal(plain, 0, plain.length), detector.addresses(last.spared(), network));
            }
        }
    }

    /** At first, and after a long silence, because a device that was taken away and came back needs new sockets. */
    private void open(int network) {
        heard.set(network, listened);
        try {
            if (ends.get(network).isPresent()) {
                ends.get(network).get().close();
                selector.selectNow(); // only now are the ports free
            }
            ends.set(network, Optional.empty());
            NetworkEnd end = NetworkEnd.open(networks.get(network), LocalNetwork.system(), selector);
            ends.set(network, Optional.of(end));
            follower.opened(network, end.own());
        } catch (IOException | IllegalStateException e) {
            heard.set(network, listened - OPEN_AGAIN_MILLIS + TRY_AGAIN_MILLIS);
            log.debug("no heartbeats on {}: {}", networks.get(network), e.toString());
        }
    }

    private void release() {
        looks.close();
        ends.forEach(end -> end.ifPresent(Heartbeats::closeQuietly));
        closeQuietly(selector);
    }

    private static void closeQuietly(java.io.Closeable one) {
        try {
            one.close();
        } catch (IOException e) {
            log.debug("{} could not be closed", one, e);
        }
    }

    /** Falls silent at once, and gives the ports back for the next stay in the cluster. */
    @Override
    public void close() {
        closed = true;
        if (!thread.isAlive()) {
            release();
            return;
        }
        selector.wakeup();
        try {
            thread.join(END_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
