package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.command.socket.Conversation;
import org.systole.core.command.socket.Frame;

/** The command script distinguishes a frozen node from a command that takes long. */
@Tag("slow")
@Timeout(60)
class UnresponsiveNodeTest {
    private static final int BACKLOG = 1;

    @TempDir
    private Path base;

    private ServerSocketChannel server;
    private final List<Process> clients = new ArrayList<>();

    @BeforeEach
    void listen() throws IOException {
        Path socket = Conversation.socketIn(base);
        Files.createDirectories(socket.getParent());
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket), BACKLOG);
    }

    @AfterEach
    void close() throws IOException {
        clients.forEach(Process::destroyForcibly);
        server.close();
    }

    private Process startClient() throws IOException {
        Process client =
                new ProcessBuilder("../../distribution/src/bin/systole", "status", "--base", base.toString()).start();
        clients.add(client);
        return client;
    }

    @Test
    void aFrozenNodeEndsClientsThatWriteReadOrConnect() throws Exception {
        Path large = Files.write(base.resolve("large.xml"), new byte[8 << 20]);
        startClient();
        try (SocketChannel writer = server.accept()) {
            new Conversation(writer).send(Frame.of(Frame.Kind.READ, large.toString()));
            for (int count = 0; count < BACKLOG + 2; count++) {
                startClient();
            }

            for (Process client : clients) {
                assertThat(client.waitFor()).isEqualTo(124);
                assertThat(new String(client.getErrorStream().readAllBytes(), UTF_8))
                        .contains("The node at " + base + " does not respond");
            }
        }
    }

    @Test
    void aLongCommandContinuesWhileTheNodeServesOtherConnections() throws Exception {
        Process client = startClient();
        try (SocketChannel command = server.accept()) {
            Conversation conversation = new Conversation(command);
            conversation.receive();
            for (int count = 0; count < 2; count++) {
                try (SocketChannel probe = server.accept()) {
                    assertThat(probe.read(ByteBuffer.allocate(1))).isNegative();
                }
            }
            conversation.send(new Frame(Frame.Kind.EXIT, new byte[] {0, 0, 0, 7}));

            assertThat(client.waitFor()).isEqualTo(7);
        }
    }
}
