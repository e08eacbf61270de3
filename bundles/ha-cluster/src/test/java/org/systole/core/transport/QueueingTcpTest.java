package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jgroups.JChannel;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

class QueueingTcpTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    /** Does something while a sender is stuck in a connection whose other end takes nothing more. */
    private static void getsDoneBesideASilentNode(BiConsumer<QueueingTcp, JChannel> work) throws Exception {
        InetAddress home = InetAddress.getByName("127.0.2.2");
        QueueingTcp tcp = new QueueingTcp(new Detours(), (sender, data, offset, length) -> List.of());
        tcp.setBindAddress(home).setBindPort(9400).setPortRange(200);
        GMS views = new GMS().setJoinTimeout(100).printLocalAddress(false);
        try (JChannel channel = new JChannel(tcp, new KnownHosts(), new NAKACK2(), new UNICAST3(), views);
                ServerSocket silent = new ServerSocket(0, 1, home)) {
            channel.connect("silent");
            byte[] tooMuch = new byte[32 << 20];
            tcp.send(new IpAddress(home, silent.getLocalPort()), tooMuch, 0, tooMuch.length);
            silent.setSoTimeout((int) SOON.toMillis());
            try (Socket end = silent.accept()) {
                await().atMost(SOON).until(() -> end.getInputStream().available() > 1000);

                assertThat(CompletableFuture.runAsync(() -> work.accept(tcp, channel)))
                        .succeedsWithin(SOON);
            }
        }
    }

    @Test
    void aViewWithoutASilentNodeIsInstalled() throws Exception {
        getsDoneBesideASilentNode((tcp, channel) -> tcp.retainAll(List.of()));
    }

    @Test
    void aNodeLeavesBesideASilentOne() throws Exception {
        getsDoneBesideASilentNode((tcp, channel) -> channel.close());
    }
}
