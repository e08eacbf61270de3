package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.core.TestPorts;
import org.systole.core.settings.NodeSettings.Transport;

@Timeout(60)
class ClusterSocketsTest {
    @Test
    void allPeersSeeOnePortWhichNoOtherProgramCanShare() throws Exception {
        InetSocketAddress own = new InetSocketAddress("127.0.2.3", TestPorts.next());
        BlockingQueue<ClusterSockets.Datagram> received = new LinkedBlockingQueue<>();
        try (ClusterSockets sockets =
                new ClusterSockets(List.of(new Transport.Unicast("", List.of(), own.getPort())))) {
            DatagramPort port = sockets.open(0, own.getAddress());
            sockets.start(received::add);
            for (int count = 0; count < 3; count++) {
                try (DatagramChannel peer = DatagramChannel.open().bind(new InetSocketAddress("127.0.2.4", 0))) {
                    port.send((InetSocketAddress) peer.getLocalAddress(), List.of(new byte[1]));
                    assertThat(peer.receive(ByteBuffer.allocate(1))).isEqualTo(own);
                    peer.send(ByteBuffer.allocate(2), own);
                    assertThat(received.take().sender()).isEqualTo(peer.getLocalAddress());
                }
            }
            try (DatagramChannel other = DatagramChannel.open().setOption(StandardSocketOptions.SO_REUSEADDR, true)) {
                assertThatThrownBy(() -> other.bind(own)).isInstanceOf(BindException.class);
            }
        }
        new DatagramSocket(own).close();
    }
}
