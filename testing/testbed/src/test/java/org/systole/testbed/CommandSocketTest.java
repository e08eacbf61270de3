package org.systole.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandSocketTest {
    @TempDir
    Path base;

    @Test
    void sendsTheWordsAndTakesOutputErrorsAndExitCode() throws IOException {
        Files.createDirectory(base.resolve("run"));
        try (ServerSocketChannel node = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            node.bind(UnixDomainSocketAddress.of(base.resolve("run/control.sock")));
            CompletableFuture<String> call = CompletableFuture.supplyAsync(
                    () -> answer(node), Thread.ofPlatform().daemon()::start);

            Programs.Ended ended = CommandSocket.ask(base, Duration.ofSeconds(20), List.of("crm_mon", "-1"));

            assertThat(call.join()).isEqualTo("\1\0\0\0\7crm_mon\0\0\0\2-1");
            assertThat(ended).isEqualTo(new Programs.Ended(105, "fine\n", "but\n"));
        }
    }

    private static String answer(ServerSocketChannel node) {
        try (SocketChannel channel = node.accept()) {
            DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
            assertThat(in.readByte()).isZero();
            String call = new String(in.readNBytes(in.readInt()), StandardCharsets.ISO_8859_1);
            DataOutputStream out = new DataOutputStream(Channels.newOutputStream(channel));
            for (String said : List.of("\1fine\n", "\2but\n", "\10\0\0\0\151")) {
                out.writeByte(said.charAt(0));
                out.writeInt(said.length() - 1);
                out.write(said.substring(1).getBytes(StandardCharsets.ISO_8859_1));
            }
            return call;
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void saysThatNobodyAnswers() {
        assertThat(CommandSocket.ask(base, Duration.ofSeconds(20), List.of("crm_mon"))
                        .exit())
                .isEqualTo(102);
    }
}
