package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.protocols.FragHeader;
import org.jgroups.protocols.TpHeader;
import org.jgroups.protocols.UnicastHeader3;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.settings.KeyRing;
import org.systole.core.transport.encryption.SealRecollection;
import org.systole.core.transport.encryption.SealReports;
import org.systole.core.transport.encryption.SealedBox;
import org.systole.core.transport.protocol.MemberAddress;

/** Two real channels, between which a share of the datagrams is lost in both directions. */
@Timeout(120)
class PacketLossTest {
    private static final KeyRing KEYS = TestChannels.keys(1, "secret");
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final double LOSS = 0.15;

    private final Random random = new Random(1);
    private final AtomicInteger lost = new AtomicInteger();
    private final PacketCodec codec = codec("n1@127.0.3.1");
    private volatile boolean lossy;

    @TempDir
    Path base;

    private static PacketCodec codec(String label) {
        return new PacketCodec(
                new SealedBox(KEYS, "systole", label, "uuid", new SealRecollection(1)),
                new SealReports(line -> {}, () -> 0),
                false);
    }

    /** A message is lost with any of its datagrams. */
    private boolean isLost(Message message) {
        byte[] packet = Packets.single(message);
        boolean result =
                lossy && codec.encode(packet, 0, packet.length).stream().anyMatch(any -> random.nextDouble() < LOSS);
        lost.addAndGet(result ? 1 : 0);
        return result;
    }

    private TestChannels.End connect(TestChannels channels, int node) throws IOException {
        return channels.connect(node, KEYS, channel -> channel.screen(new LossFilter(this::isLost), message -> false));
    }

    @Test
    void aFragmentBetweenNodesWithLongNamesFitsOneDatagram() {
        String name = "n".repeat(30);
        String uuid = UUID.randomUUID().toString();
        Address member =
                new MemberAddress(new NodeId(name), new Incarnation(uuid, uuid + ":123456789", 1000), uuid).generate();
        byte[] packet = Packets.single(new BytesMessage(member, new byte[StackDesign.FRAGMENT_BYTES])
                .setSrc(member)
                .putHeader((short) 1, new TpHeader(ClusterChannel.CLUSTER))
                .putHeader((short) 2, UnicastHeader3.createDataHeader(1L << 30, (short) 1, false))
                .putHeader((short) 3, new FragHeader(1L << 20, 10_000, 20_000)));

        assertThat(codec(name + "@2001:db8:1234:5678::1234").encode(packet, 0, packet.length))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLargeMessageArrivesAndTheViewStays(boolean multicast) throws IOException {
        TestChannels channels = new TestChannels(base, multicast, 2);
        TestChannels.End sender = connect(channels, 1);
        TestChannels.End receiver = connect(channels, 2);
        try (ClusterChannel first = sender.channel();
                ClusterChannel second = receiver.channel()) {
            await().atMost(LIMIT).until(() -> sender.members() == 2 && receiver.members() == 2);
            Object view = first.view().getViewId();
            lossy = true;

            String large = "x".repeat(500_000);
            sender.send(receiver, large);

            await().atMost(LIMIT).until(() -> receiver.heard().contains(large));
            assertThat(lost).hasPositiveValue();
            assertThat(second.view().getViewId()).isEqualTo(view);
            lossy = false;
        }
    }
}
