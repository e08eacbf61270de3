package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.Version;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Util;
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
    private int claimedPort;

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
        channels.upgraded(1); // format 1 has the most ports, and the second node is new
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

    private Socket connect() throws Exception {
        Socket socket = new Socket(HOST, channels.port);
        socket.setSoTimeout((int) LIMIT.toMillis());
        IpAddress self = new IpAddress("127.0.3.9", ++claimedPort);
        socket.getOutputStream().write(Packets.bytes(out -> {
            out.writeBytes("bela");
            out.writeShort(Version.version);
            out.writeShort(self.serializedSize());
            self.writeTo(out);
        }));
        return socket;
    }

    private static void write(Socket socket, int length, byte[] frame) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.length)
                        .putInt(length)
                        .put(frame)
                        .array());
    }

    private static void assertClosedByNode(Socket socket) throws IOException {
        try {
            // JGroups can send a close marker first.
            assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThanOrEqualTo(Integer.BYTES);
        } catch (SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
    }

    private void awaitRefused(int count) {
        await().atMost(LIMIT).until(() -> node.channel().refusedMessages() >= count);
    }

    private byte[] damagedPacket() {
        Message message = Packets.message(null, new byte[100]);
        return Packets.damaged(random.nextBoolean() ? Packets.single(message) : Packets.list(message), random);
    }

    @Test
    void noObjectIsDeserialized() throws Exception {
        byte[] packet = Packets.single(new ObjectMessage(null, new Canary()).setSrc(Packets.member()));
        try (Socket socket = connect()) {
            write(socket, packet.length, packet);
            awaitRefused(1);
        }
        assertThat(DESERIALIZED).isFalse();
    }

    @Test
    void everyDamagedFrameIsCounted() throws Exception {
        try (Socket socket = connect()) {
            for (int round = 0; round < 500; round++) {
                byte[] packet = damagedPacket();
                write(socket, packet.length, packet);
            }
            awaitRefused(500);
        }
        assertThat(node.refused()).hasSize(1);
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

    @Test
    void anOversizedFrameClosesTheConnection() throws Exception {
        for (int length : List.of(1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE)) {
            try (Socket socket = connect()) {
                write(socket, length, new byte[0]);
                assertClosedByNode(socket);
            }
        }
    }

    @Test
    void idleConnectionsAreLimited() throws Exception {
        int limit = UnauthenticatedConnections.LIMIT;
        List<Socket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < 2 * limit) {
                sockets.add(connect());
            }
            assertClosedByNode(sockets.get(0));
        } finally {
            sockets.forEach(Util::close);
        }
    }
}
