package org.systole.core.joining;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Optional;
import org.systole.support.DaemonThreads;

/** Tests before a machine joins that no firewall blocks the UDP port of {@code ucast}. It echoes one byte. */
final class UdpCheck {
    private static final int ATTEMPTS = 6;
    private static final int ATTEMPT_MILLIS = 500;

    private UdpCheck() {}

    /** On the new machine: responds until the returned socket is closed. */
    static DatagramSocket respond(String address, int port) throws Join.Stop {
        try {
            DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address, port));
            DaemonThreads.start(() -> respond(socket), "systole-udp-check");
            return socket;
        } catch (SocketException e) {
            throw new Join.Stop(
                    JoinWords.REFUSED,
                    "a node needs UDP port " + port + " of " + address + ", which cannot be used here: "
                            + e.getMessage());
        }
    }

    private static void respond(DatagramSocket socket) {
        while (!socket.isClosed()) {
            DatagramPacket packet = new DatagramPacket(new byte[2], 2);
            try {
                socket.receive(packet);
                if (packet.getLength() == 1) { // the members may already be looking for this machine
                    socket.send(packet);
                }
            } catch (IOException e) {
                return; // closed, or the member reports that the port cannot be reached
            }
        }
    }

    /** On a member: why the port cannot be reached, if so. */
    static Optional<String> problem(String address, int port) {
        String failure = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.setSoTimeout(ATTEMPT_MILLIS);
                socket.connect(new InetSocketAddress(address, port));
                socket.send(new DatagramPacket(new byte[1], 1));
                socket.receive(new DatagramPacket(new byte[1], 1));
                return Optional.empty();
            } catch (IOException e) {
                failure = e instanceof SocketTimeoutException ? "no response" : "rejected";
            }
        }
        return Optional.of("UDP port " + port + " of " + address + " cannot be reached from here (" + failure
                + "); allow it between the nodes, see docs/reference/security.md");
    }
}
