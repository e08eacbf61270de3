package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.FD_SOCK2.FdHeader;
import org.jgroups.protocols.TCP;
import org.jgroups.util.Tuple;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.TestPorts;

@Timeout(120)
class ConnectionWatchTest {
    @Test
    void onlyAMemberCanReportASuspect() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.1");
        // The neighbour counts as relayed, so this node does not suspect it for the lack of a connection.
        ConnectionWatch watch = new ConnectionWatch(member -> true, sender -> true);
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

    /** Earlier releases use the protocol of JGroups. */
    @Test
    void anEarlierReleaseDetectsTheExitOfThisOne() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.1");
        FD_SOCK2 earlier = new FD_SOCK2();
        FD_SOCK2 current = new ConnectionWatch(member -> false, sender -> true);
        try (JChannel first = connect(earlier, host);
                JChannel second = connect(current, host)) {
            View view = View.create(first.getAddress(), 1, first.getAddress(), second.getAddress());
            first.down(new Event(
                    Event.ADD_PHYSICAL_ADDRESS,
                    new Tuple<>(second.getAddress(), current.getTransport().localPhysicalAddress())));
            first.down(new Event(Event.VIEW_CHANGE, view));
            assertThat(earlier.getClientState()).isEqualTo("CONNECTED");
            assertThat(earlier.getNumSuspectedMembers()).isZero();

            current.stop();

            await().until(() -> earlier.getNumSuspectedMembers() == 1);
        }
    }

    private static JChannel connect(FD_SOCK2 watch, InetAddress host) throws Exception {
        watch.setBindAddress(host).setOffset(Ports.BESIDE).setPortRange(0).setValue("connect_timeout", 30_000);
        return new JChannel(new TCP().setBindAddress(host).setBindPort(TestPorts.next()), watch)
                .connect(ClusterChannel.CLUSTER);
    }
}
