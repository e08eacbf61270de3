package org.systole.core.worker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.LocalNetwork;
import org.systole.core.settings.NodeSettings;
import org.systole.core.settings.NodeSettings.Transport;
import org.systole.core.state.machine.WorkerRecords;
import org.systole.core.thread.EssentialThread;
import org.systole.core.transport.Ports;
import org.systole.core.transport.TimeLimit;
import org.systole.core.transport.encryption.EncryptedStream;
import org.systole.support.DaemonThreads;

/** Accepts and authenticates the connections of workers, on this voter's address in each cluster network. */
final class WorkerListener implements WorkerPlatform.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerListener.class);

    /** Each has a thread. The oldest is closed for a new one, so that idle connections cannot lock a worker out. */
    private static final int MAX_UNAUTHENTICATED = 300;

    /** A machine that loses power closes no connection. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** The oldest is closed for a new one. */
    private static final int MAX_RESTRICTED_PER_ADDRESS = 16;

    private final Queue<RpcChannel> restricted = new ConcurrentLinkedQueue<>();
    private final NodeSettings settings;
    private final Supplier<KeyRing> keys;
    private final Function<WorkerChannel, WorkerChannel.Handler> server;
    private final Map<String, ServerSocket> listening = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Socket> unauthenticated = new LinkedBlockingQueue<>(MAX_UNAUTHENTICATED);
    private final RefusedConnections refused =
            new RefusedConnections(message -> LOG.warn("SY-1134 {}", message), System::nanoTime);
    private volatile boolean closed;

    WorkerListener(
            NodeSettings settings, Supplier<KeyRing> keys, Function<WorkerChannel, WorkerChannel.Handler> server) {
        this.settings = settings;
        this.keys = keys;
        this.server = server;
    }

    @Override
    public synchronized void bind() {
        if (closed || listening.size() >= settings.allNetworks().size()) {
            return;
        }
        int port = settings.transport().port() + Ports.WORKERS;
        for (String address : addresses()) {
            try {
                if (!listening.containsKey(address)) {
                    ServerSocket socket =
                            new ServerSocket(port, WorkerRecords.MAX_WORKERS, InetAddress.getAllByName(address)[0]);
                    listening.put(address, socket);
                    failures.remove(address);
                    new EssentialThread(() -> accept(address, socket), "systole-worker-accept").start();
                }
            } catch (IOException | IllegalArgumentException e) {
                failures.put(
                        address,
                        "workers cannot connect to TCP port " + port + " of " + address + ": " + e.getMessage());
            }
        }
    }

    @Override
    public List<String> addressOfEachNetwork() {
        return settings.allNetworks().stream()
                .map(network -> localAddress(network).orElse(""))
                .toList();
    }

    private static Optional<String> localAddress(Transport network) {
        LocalNetwork local = LocalNetwork.system();
        if (!network.bindAddress().isBlank()) {
            return Optional.of(network.bindAddress());
        }
        return network instanceof Transport.Multicast multicast
                ? local.addressesLike(multicast.group()).getOrDefault(multicast.device(), List.of()).stream()
                        .findFirst()
                : ((Transport.Unicast) network)
                        .peers().stream()
                                .filter(peer -> local.deviceOf(peer).isPresent())
                                .findFirst();
    }

    @Override
    public List<String> problems() {
        return List.copyOf(failures.values());
    }

    private void accept(String address, ServerSocket listener) {
        try (listener) {
            while (!closed) {
                Socket socket = listener.accept();
                while (!unauthenticated.offer(socket)) {
                    Optional.ofNullable(unauthenticated.poll()).ifPresent(RpcChannel::closeQuietly);
                }
                DaemonThreads.create(() -> serve(socket), "systole-worker-receive")
                        .start();
            }
        } catch (IOException e) {
            LOG.debug("Stopped accepting workers on {}: {}", address, e.getMessage());
        } finally {
            listening.remove(address);
        }
    }

    private void serve(Socket socket) {
        connections.add(socket);
        CompletableFuture<RpcChannel> authenticated = new CompletableFuture<>();
        TimeLimit.of(authenticated, WorkerProtocol.HANDSHAKE_TIMEOUT, () -> RpcChannel.closeQuietly(socket));
        try (socket) {
            socket.setSoTimeout((int) IDLE_TIMEOUT.toMillis());
            if (!closed) {
                authenticated.complete(WorkerProtocol.accept(socket, keys.get(), settings.self()));
                unauthenticated.remove(socket);
                serve(authenticated.join());
            }
        } catch (EncryptedStream.AuthenticationException e) {
            refused.wrongKey(socket.getInetAddress().getHostAddress());
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("Refused a connection from {}: {}", socket.getRemoteSocketAddress(), e.getMessage());
        } finally {
            unauthenticated.remove(socket);
            connections.remove(socket);
        }
    }

    private void serve(RpcChannel channel) {
        if (channel.access().restricted()) {
            restricted.add(channel);
            List<RpcChannel> sameAddress = restricted.stream()
                    .filter(other -> other.isOpen() && other.address().equals(channel.address()))
                    .toList();
            if (sameAddress.size() > MAX_RESTRICTED_PER_ADDRESS) {
                sameAddress.get(0).close();
            }
        }
        try {
            channel.serve(server.apply(channel));
        } finally {
            restricted.remove(channel);
        }
    }

    @Override
    public void closeRevoked() {
        Collection<String> valid = keys.get().fingerprints().values();
        restricted.stream()
                .filter(channel -> !valid.contains(channel.access().fingerprint()))
                .forEach(RpcChannel::close);
    }

    @Override
    public synchronized void close() {
        closed = true;
        listening.values().forEach(RpcChannel::closeQuietly);
        connections.forEach(RpcChannel::closeQuietly);
    }
}
