package org.systole.core.transport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jgroups.stack.Protocol;
import org.systole.api.model.NodeId;
import org.systole.core.TestPorts;
import org.systole.core.membership.JoinGuard;
import org.systole.core.model.Incarnation;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.transport.encryption.SealFile;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;
import org.systole.core.transport.protocol.MemberAddress;

/** Channels of nodes n1, n2, ... in this process, each on a loopback address of its own. */
public final class TestChannels {
    private final List<NodeId> nodes;
    private final List<String> addresses;
    private final Path base;
    private final boolean multicast;
    final int port = TestPorts.next();

    /** Whether unicast channels also open their heartbeat ports, for which they need an explicit address. */
    boolean udpPorts;

    /** Whether all channels of a node count as one machine. */
    boolean keepsIdentity;

    TestChannels(Path base, boolean multicast) {
        this(base, multicast, 3);
    }

    public TestChannels(Path base, boolean multicast, int size) {
        this.nodes = IntStream.rangeClosed(1, size)
                .mapToObj(i -> new NodeId("n" + i))
                .toList();
        this.addresses =
                IntStream.rangeClosed(1, size).mapToObj(i -> "127.0.3." + i).toList();
        this.base = base;
        this.multicast = multicast;
    }

    /** A channel, what it heard, and the lines it said of refused messages. */
    public record End(ClusterChannel channel, List<String> heard, List<String> refused) {
        public int members() {
            return channel.view() == null ? 0 : channel.view().size();
        }

        public void send(End to, String text) throws IOException {
            channel.send(to.channel.address(), text.getBytes(StandardCharsets.UTF_8));
        }
    }

    public static KeyRing keys(int active, String... seeds) {
        TreeMap<Integer, byte[]> keys = new TreeMap<>();
        for (int i = 0; i < seeds.length; i++) {
            if (!seeds[i].isEmpty()) {
                keys.put(i + 1, seeds[i].getBytes(StandardCharsets.UTF_8));
            }
        }
        return new KeyRing(active, keys);
    }

    End connect(int node, KeyRing keys) throws IOException {
        return connect(node, keys, channel -> {});
    }

    public End connect(int node, KeyRing keys, Consumer<ClusterChannel> beforeConnecting) throws IOException {
        NodeId self = nodes.get(node - 1);
        NodeSettings settings = new NodeSettings(
                self,
                nodes,
                base.resolve(self.value()),
                Duration.ofMillis(500),
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                multicast
                        ? new Transport.Multicast("lo", "127.0.3." + node, "239.192.0.77", port, 1)
                        : new Transport.Unicast(udpPorts ? "127.0.3." + node : "", addresses, port),
                keys);
        MemberAddress address = new MemberAddress(
                self,
                new Incarnation(keepsIdentity ? self.value() : UUID.randomUUID().toString(), "boot", 1),
                UUID.randomUUID().toString());
        List<String> refused = new CopyOnWriteArrayList<>();
        End end = new End(
                new ClusterChannel(settings, address, new JoinGuard(self, () -> nodes), List.of(), refused::add),
                new CopyOnWriteArrayList<>(),
                refused);
        end.channel().onMessage((from, bytes) -> end.heard().add(new String(bytes, StandardCharsets.UTF_8)));
        beforeConnecting.accept(end.channel());
        end.channel().connect();
        return end;
    }

    static Map<String, Integer> views(List<End> ends) {
        Map<String, Integer> views = new TreeMap<>();
        ends.forEach(end -> views.put(String.valueOf(end.channel().address()), end.members()));
        return views;
    }

    /** The protocols of a channel that is never connected. */
    public static List<Protocol> stack(NodeSettings settings, Protocol admission) throws IOException {
        SealFile file = new SealFile(settings.base().resolve("epochs"));
        ClusterTransport transport = new ClusterTransport(
                settings,
                new SealedBox(settings.keys(), "systole", "n1", "uuid", file),
                new SealReports(line -> {}, System::nanoTime));
        return new StackDesign(settings).protocols(transport, admission, List.of());
    }

    /** The file in which a node stores its epochs. */
    SealFile stored(int node) {
        return new SealFile(base.resolve("n" + node + "/var/seal-epochs"));
    }
}
