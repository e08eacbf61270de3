package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.ObjectMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bytes from a host without the key, on each port of a real channel. */
@Timeout(120)
class UnauthenticatedInputTest {
    private static final String HOST = "127.0.3.1";
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final AtomicBoolean DESERIALIZED = new AtomicBoolean();

    private final Random random = new Random(1);
    private TestChannels channels;
    private TestChannels.End node;

    private static final class Canary implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream unused) {
            DESERIALIZED.set(true);
        }
    }

    @BeforeEach
    void start(@TempDir Path base) throws IOException {
        channels = new TestChannels(base, false);
        channels.udpPorts = true;
        node = channels.connect(1, TestChannels.keys(1, "secret"));
    }

    @AfterEach
    void aMemberCanStillJoin() throws IOException {
        try (ClusterChannel first = node.channel();
                ClusterChannel second =
                        channels.connect(2, TestChannels.keys(1, "secret")).channel()) {
            await().atMost(LIMIT)
                    .until(() -> first.view().size() == 2 && second.view().size() == 2);
            assertThat(node.heard()).isEmpty();
        }
    }

    private void awaitRefused(int count) {
        await().atMost(LIMIT).until(() -> node.channel().refusedMessages() >= count);
    }

    private byte[] damagedPacket() {
        return Packets.damaged(Packets.single(Packets.message(null, new byte[100])), random);
    }

    @Test
    void noObjectIsDeserialized() throws Exception {
        byte[] packet = Packets.single(new ObjectMessage(null, new Canary()).setSrc(Packets.member()));
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.3.9", 0))) {
            socket.send(new DatagramPacket(packet, packet.length, new InetSocketAddress(HOST, channels.port)));
            awaitRefused(1);
        }
        assertThat(DESERIALIZED).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, Ports.BESIDE})
    void everyDamagedDatagramIsCounted(int offset) throws Exception {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.3.9", 0))) {
            for (int sent = 1; sent <= 200; sent++) {
                byte[] packet = damagedPacket();
                socket.send(
                        new DatagramPacket(packet, packet.length, new InetSocketAddress(HOST, channels.port + offset)));
                if (sent % 20 == 0) {
                    awaitRefused(sent); // more could overflow the socket's buffer
                }
            }
        }
        assertThat(node.refused()).hasSize(1);
    }
}
