package org.systole.core.node.bootstrap;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.systole.core.settings.NodeSettings.Transport;

/**
 * Looks, before a node joins, whether another program has its port. The transport itself would keep trying for ever,
 * which is right for an address that the kernel does not have yet, and of no use here.
 */
public final class TakenPort {
    private TakenPort() {}

    /** @throws IOException if the port is taken; the message says what to do. Multicast shares its port. */
    public static void refuse(Transport transport) throws IOException {
        if (!(transport instanceof Transport.Unicast) || transport.bindAddress().isBlank()) {
            return;
        }
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getByName(transport.bindAddress()), transport.port());
        try (ServerSocket tcp = new ServerSocket();
                DatagramSocket udp = new DatagramSocket(null)) {
            try {
                tcp.setReuseAddress(true);
                tcp.bind(address);
                udp.bind(address);
            } catch (BindException e) {
                if (String.valueOf(e.getMessage()).contains("in use")) {
                    throw new IOException(
                            (tcp.isBound() ? "UDP" : "TCP") + " port " + transport.port() + " of "
                                    + transport.bindAddress()
                                    + " is in use by another program, so no node could reach this one;"
                                    + " find the program with:"
                                    + (tcp.isBound() ? " ss -lunp" : " ss -ltnp") + " 'sport = :" + transport.port()
                                    + "', or choose another udpport in ha.cf, the same on every node",
                            e);
                }
            }
        }
    }
}
