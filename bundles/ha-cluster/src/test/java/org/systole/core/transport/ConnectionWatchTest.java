package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.FD_SOCK2.FdHeader;
import org.jgroups.protocols.TCP;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Tuple;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ConnectionWatchTest {
    @Test
    void aViewIsInstalledWhileTheNeighbourHasNotAnswered() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.1");
        ConnectionWatch watch = new ConnectionWatch(new Detours(), member -> false);
        watch.setBindAddress(host).setOffset(Ports.BESIDE).setPortRange(3);
        watch.setValue("connect_timeout", Integer.MAX_VALUE);
        TCP transport = new TCP().setBindAddress(host).setBindPort(9700).setPortRange(50);
        try (ServerSocket silent = new ServerSocket(0, 1, host);
                JChannel channel = new JChannel(transport, watch).connect("neighbours")) {
            Address self = channel.getAddress();
            Address neighbour = UUID.randomUUID();
            IpAddress home = new IpAddress(host, silent.getLocalPort() - Ports.BESIDE);
            channel.down(new Event(Event.ADD_PHYSICAL_ADDRESS, new Tuple<>(neighbour, home)));

            CompletableFuture<?> installed = CompletableFuture.runAsync(
                    () -> channel.down(new Event(Event.VIEW_CHANGE, View.create(self, 1, self, neighbour))));

            try (Socket attempt = silent.accept()) {
                assertThat(attempt.getInputStream().read()).as("it is asked").isNotNegative();
                assertThat(installed).succeedsWithin(Duration.ofSeconds(30));
            }
        }
    }

    @Test
    void onlyAMemberCanReportASuspect() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.1");
        // The neighbour counts as relayed, so this node does not suspect it for the lack of a connection.
        ConnectionWatch watch = new ConnectionWatch(new Detours(), member -> true);
        watch.setBindAddress(host).setOffset(Ports.BESIDE).setPortRange(3);
        TCP transport = new TCP().setBindAddress(host).setBindPort(9700).setPortRange(50);
        try (JChannel channel = new JChannel(transport, watch).connect("neighbours")) {
            Address self = channel.getAddress();
            Address suspect = UUID.randomUUID();
            Address member = UUID.randomUUID();
            channel.down(new Event(Event.VIEW_CHANGE, View.create(self, 1, self, suspect, member)));
            FdHeader report = new FdHeader(FdHeader.SUSPECT).mbrs(new ArrayList<>(List.of(suspect)));

            watch.up(new EmptyMessage().setSrc(UUID.randomUUID()).putHeader(watch.getId(), report));
            assertThat(watch.getNumSuspectedMembers()).isZero();

            watch.up(new EmptyMessage().setSrc(member).putHeader(watch.getId(), report));
            assertThat(watch.getNumSuspectedMembers()).isOne();
        }
    }

    /** The member may be behind a relay, or have joined so recently that its address is unknown. */
    @Test
    void aFailedConnectionIsRetriedAndOnlyAClosedOneIsSuspicious() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.1");
        ConnectionWatch watch = new ConnectionWatch(new Detours(), member -> false);
        watch.setBindAddress(host).setOffset(Ports.BESIDE).setPortRange(0);
        watch.setValue("connect_timeout", 100);
        TCP transport = new TCP().setBindAddress(host).setBindPort(9700).setPortRange(50);

        try (ServerSocket silent = new ServerSocket(0, 10, host);
                JChannel channel = new JChannel(transport, watch).connect("neighbours")) {
            Address self = channel.getAddress();
            Address joiner = UUID.randomUUID();
            IpAddress home = new IpAddress(host, silent.getLocalPort() - Ports.BESIDE);
            channel.down(new Event(Event.VIEW_CHANGE, View.create(self, 1, self, joiner)));
            channel.down(new Event(Event.ADD_PHYSICAL_ADDRESS, new Tuple<>(joiner, home)));
            silent.setSoTimeout(20_000);

            try (Socket first = silent.accept();
                    Socket second = silent.accept()) {
                assertThat(List.of(
                                first.getInputStream().read(),
                                second.getInputStream().read()))
                        .doesNotContain(-1);
                assertThat((int) watch.getValue("num_suspect_events")).isZero();
            }

            watch.connectToNextPingDest(joiner);
            assertThat((int) watch.getValue("num_suspect_events")).isOne();
        }
    }
}
