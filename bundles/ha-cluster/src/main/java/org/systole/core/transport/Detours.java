package org.systole.core.transport;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.protocols.TP;
import org.jgroups.stack.IpAddress;
import org.systole.core.heartbeat.Detector.Detour;
import org.systole.support.DaemonThreads;

/**
 * Ways around the first network. What the group communication sends to a node that the first network does not reach
 * goes over another one, in datagrams: the protocols above send again what is lost, and drop what comes twice. On a
 * network that does not pass large packets datagrams go in slices.
 */
final class Detours implements AutoCloseable {
    private final Map<Integer, DatagramSocket> sockets = new ConcurrentHashMap<>();
    private final Set<Integer> narrow = ConcurrentHashMap.newKeySet();
    private final Slices slices = new Slices();
    private volatile Map<InetAddress, Around> around = Map.of();
    private Map<String, Detour> present = Map.of();
    private volatile TP receiver;
    private volatile boolean twice;

    private record Around(int network, DatagramSocket over, InetSocketAddress to) {}

    /** Hands what comes over further networks to this transport from now on. */
    void deliverTo(TP transport) {
        receiver = transport;
    }

    /** Whether large packets are lost on a network. */
    void narrow(int network, boolean is) {
        if (is) {
            narrow.add(network);
        } else {
            narrow.remove(network);
        }
    }

    /** Whether a message may have gone two ways, so that a second copy is no news. */
    boolean twice() {
        return twice;
    }

    /** Whether a datagram has to be cut for a network. */
    boolean cuts(int network, int length) {
        return length > Slices.LENGTH && narrow.contains(network);
    }

    Slices slices() {
        return slices;
    }

    /**
     * Takes what others send to this address of a network. For the first one that is of use where connections carry
     * everything: these stand still when large packets are lost.
     */
    void listen(int network, InetSocketAddress own) {
        DatagramSocket old = sockets.get(network);
        if (old != null && own.equals(old.getLocalSocketAddress())) {
            return; // what is bound to an address alone goes on when the device comes back
        }
        try {
            if (old != null) {
                old.close();
            }
            DatagramSocket socket = new DatagramSocket(own);
            sockets.put(network, socket);
            DaemonThreads.start(() -> receive(socket), "systole-detour-" + network);
            use(present);
        } catch (IOException e) {
            Heartbeats.log.warn(
                    "SY-1105 {} cannot be used as a fallback for the first network: {}", own, e.getMessage());
        }
    }

    private void receive(DatagramSocket socket) {
        byte[] buffer = new byte[Ports.LAST];
        while (!socket.isClosed()) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                socket.receive(packet);
                TP to = receiver;
                if (to != null) {
                    deliver(to, new IpAddress(packet.getAddress(), packet.getPort()), packet);
                }
            } catch (IOException e) {
                Heartbeats.log.trace("{} was closed or refused", socket, e);
            }
        }
    }

    private void deliver(TP to, Address from, DatagramPacket packet) {
        byte[] data = packet.getData();
        if (Slices.isSlice(data, packet.getOffset(), packet.getLength())) {
            slices.join(from, data, packet.getOffset(), packet.getLength())
                    .ifPresent(whole -> to.receive(from, whole, 0, whole.length));
        } else {
            to.receive(from, data, packet.getOffset(), packet.getLength());
        }
    }

    /** @param detours by the address on the first network */
    void use(Map<String, Detour> detours) {
        present = detours;
        Map<InetAddress, Around> next = new HashMap<>();
        detours.forEach((home, detour) -> {
            DatagramSocket over = sockets.get(detour.network());
            if (over != null) {
                try {
                    next.put(
                            InetAddress.getByName(home),
                            new Around(
                                    detour.network(),
                                    over,
                                    new InetSocketAddress(detour.address(), over.getLocalPort())));
                } catch (IOException e) {
                    Heartbeats.log.debug("'{}' is not an address", home, e);
                }
            }
        });
        around = Map.copyOf(next);
    }

    /** Whether the first network does not reach this address, and another one does. */
    boolean leadTo(Address home) {
        return home instanceof IpAddress address && around.containsKey(address.getIpAddress());
    }

    /** Sends to a node; false if the first network is to carry it, or nothing reaches it. */
    boolean send(Address home, byte[] data, int offset, int length) {
        if (!(home instanceof IpAddress address)) {
            return false;
        }
        Around way = around.get(address.getIpAddress());
        if (way != null) {
            return send(way, data, offset, length);
        }
        DatagramSocket beside = sockets.get(0);
        if (beside != null && narrow.contains(0)) {
            // The connection gets it as well: a firewall may stop these datagrams, or an earlier version not hear them.
            twice = true;
            InetSocketAddress to = new InetSocketAddress(address.getIpAddress(), beside.getLocalPort());
            send(new Around(0, beside, to), data, offset, length);
        }
        return false;
    }

    /** Sends to every node that the first network does not reach. */
    void sendToAll(byte[] data, int offset, int length) {
        around.values().forEach(way -> send(way, data, offset, length));
    }

    private boolean send(Around way, byte[] data, int offset, int length) {
        try {
            if (cuts(way.network(), length)) {
                for (byte[] slice : slices.cut(data, offset, length)) {
                    way.over().send(new DatagramPacket(slice, slice.length, way.to()));
                }
            } else {
                way.over().send(new DatagramPacket(data, offset, length, way.to()));
            }
            return true;
        } catch (IOException e) {
            Heartbeats.log.trace("{} is also unreachable", way.to(), e);
            return false;
        }
    }

    @Override
    public void close() {
        around = Map.of();
        sockets.values().forEach(DatagramSocket::close);
    }
}
