package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class PeerAddressesTest {
    @Test
    void aNodeThatStartedOnTheSecondNetworkIsLaterReachedOnBoth() throws UnknownHostException {
        InetAddress first = InetAddress.getByName("192.0.2.1");
        InetAddress second = InetAddress.getByName("198.51.100.1");
        NodeId node = new NodeId("a");
        PeerAddresses peers = new PeerAddresses();
        assertThat(peers.on(0, first)).hasValue(first);
        peers.heard(node, first, 1, second);

        assertThat(peers.heard(node, second, 1, second)).isTrue();
        assertThat(peers.on(0, second)).isEmpty();
        assertThat(peers.all(1)).containsExactly(second);

        assertThat(peers.heard(node, second, 0, first)).isFalse();
        assertThat(peers.on(0, second)).hasValue(first);
    }
}
