package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.FD_SOCK2.FdHeader;
import org.jgroups.protocols.TCP;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.transport.Ports;

@Timeout(120)
class ConnectionWatchTest {
    @Test
    void onlyAMemberCanReportASuspect() throws Exception {
        InetAddress host = InetAddress.getByName("127.0.2.1");
        // The neighbour counts as relayed, so this node does not suspect it for the lack of a connection.
        ConnectionWatch watch = new ConnectionWatch(member -> true, sender -> {});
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
}
