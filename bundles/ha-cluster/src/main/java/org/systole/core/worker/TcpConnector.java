package org.systole.core.worker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.systole.api.model.NodeId;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.support.DaemonThreads;

/** Opens and authenticates a worker's connections to one address of a voter. Used by one thread. */
final class TcpConnector implements WorkerPlatform.Connector {
    private static final int URGENT_ATTEMPTS = 10;
    private static final int ROUND_TRIPS_PER_ATTEMPT = 3;

    private final InetSocketAddress address;
    private int failedHandshakes;
    private Duration lastConnect = Duration.ZERO;

    TcpConnector(InetSocketAddress address) {
        this.address = address;
    }

    @Override
    public WorkerChannel connect(NodeSettings settings, KeyRing ring, Duration handshake, WorkerChannel.Handler handler)
            throws IOException {
        Socket socket = open(settings.keepalive(), handshake.compareTo(settings.deadtime()) < 0);
        try {
            RpcChannel channel = authenticate(socket, ring, handshake, settings.self());
            DaemonThreads.create(() -> channel.serve(handler), "systole-voter-receive")
                    .start();
            return channel;
        } catch (IOException e) {
            RpcChannel.closeQuietly(socket);
            throw e;
        }
    }

    /**
     * The kernel repeats a lost SYN only after a second. So while a lease is running out, several short attempts share
     * the time, and one of them soon follows the end of an outage.
     */
    private Socket open(Duration limit, boolean urgent) throws IOException {
        long needed =
                Math.max(1, lastConnect.multipliedBy(ROUND_TRIPS_PER_ATTEMPT).toMillis());
        int attempts = urgent ? Math.clamp(limit.toMillis() / needed, 1, URGENT_ATTEMPTS) : 1;
        for (int attempt = 1; ; attempt++) {
            Socket socket = SmallSegmentSocket.open();
            long start = System.nanoTime();
            try {
                socket.connect(address, (int) (limit.toMillis() / attempts));
                lastConnect = Duration.ofNanos(System.nanoTime() - start);
                return socket;
            } catch (IOException e) {
                RpcChannel.closeQuietly(socket);
                if (attempt == attempts || !(e instanceof SocketTimeoutException)) {
                    throw e;
                }
            }
        }
    }

    /** Tries the keys in turn, because the voter may have only one of them during a rotation. */
    private RpcChannel authenticate(Socket socket, KeyRing ring, Duration timeout, NodeId self) throws IOException {
        List<Integer> numbers = List.copyOf(ring.keys().keySet());
        int number = numbers.get(Math.floorMod(numbers.indexOf(ring.active()) + failedHandshakes, numbers.size()));
        try {
            socket.setSoTimeout((int) timeout.toMillis());
            RpcChannel next = WorkerProtocol.connect(socket, ring, number, self);
            socket.setSoTimeout(0);
            return next;
        } catch (SocketTimeoutException e) {
            throw new IOException("no response", e);
        } catch (IOException | IllegalArgumentException e) {
            failedHandshakes++;
            throw new IOException(
                    "it closed the connection; "
                            + (ring.isForWorkers()
                                    ? "check that authkeys is the current output of 'systole worker key'"
                                    : "check that both have the same authkeys"),
                    e);
        }
    }
}
