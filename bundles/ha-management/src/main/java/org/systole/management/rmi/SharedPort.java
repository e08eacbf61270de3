package org.systole.management.rmi;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.rmi.server.RMIServerSocketFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the listening socket. RMI serves all objects that are exported with one instance on the same port. */
final class SharedPort implements RMIServerSocketFactory, StrandedClients.Port {
    private static final Logger log = LoggerFactory.getLogger(SharedPort.class);

    /** Each connection takes a thread of the node, before its client has logged in. */
    static final int MAX_CONNECTIONS = 128;

    /** Long enough for three SYN segments, in case the client has not yet learned where the address is. */
    private static final int RESET_MILLIS = 4000;

    private final InetAddress address;
    private final Optional<SSLContext> tls;
    private final LookupDetector.Listener lookups;
    private final Set<ClientSocket> open = ConcurrentHashMap.newKeySet();
    private volatile Runnable changed = () -> {};
    private volatile Optional<ServerSocket> listening = Optional.empty();

    SharedPort(InetAddress address, Optional<SSLContext> tls, LookupDetector.Listener lookups) {
        this.address = address;
        this.tls = tls;
        this.lookups = lookups;
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        ServerSocket server = new ServerSocket(port, MAX_CONNECTIONS, address) {
            private boolean warned;

            @Override
            public Socket accept() throws IOException {
                Socket accepted = super.accept();
                while (open.size() >= MAX_CONNECTIONS) {
                    if (!warned) {
                        log.warn(
                                "SY-2030 Remote JMX has {} open connections and refuses more, now from {}. Close"
                                        + " unused clients, and restrict access to the port.",
                                MAX_CONNECTIONS,
                                accepted.getInetAddress().getHostAddress());
                    }
                    warned = true;
                    accepted.close();
                    accepted = super.accept();
                }
                warned &= open.size() > MAX_CONNECTIONS / 2;
                ClientSocket socket =
                        new ClientSocket(accepted, tls, lookups, SharedPort.this::closed, () -> changed.run());
                open.add(socket);
                return socket;
            }
        };
        listening = Optional.of(server);
        return server;
    }

    private void closed(ClientSocket socket) {
        if (open.remove(socket) && socket.subscriber().isPresent()) {
            changed.run();
        }
    }

    @Override
    public void onChange(Runnable listener) {
        changed = listener;
    }

    @Override
    public List<Subscriber> subscribers() {
        return open.stream().flatMap(socket -> socket.subscriber().stream()).toList();
    }

    /**
     * Connects to the client with the addresses and ports of its old connection. Its kernel answers the SYN with an
     * acknowledgement of that connection, and ours answers that with a reset (RFC 9293, section 3.5.1).
     */
    @Override
    public Optional<Future<?>> reset(Subscriber subscriber) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        try {
            if (NetworkInterface.getByInetAddress(subscriber.server()) == null) {
                return Optional.empty();
            }
            Socket socket = boundBeside(listening.orElseThrow(), subscriber.server());
            Thread.ofVirtual().name("systole-jmx-reset").start(() -> connect(socket, subscriber, answer));
        } catch (IOException e) {
            log.debug("Cannot reset the JMX connection {}: {}", subscriber, e.getMessage());
            answer.complete(null); // another attempt would fail in the same way
        }
        return Optional.of(answer);
    }

    /** The port is shared only for this moment, so that a second process still finds it taken. */
    private static Socket boundBeside(ServerSocket server, InetAddress local) throws IOException {
        server.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        Socket socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setReuseAddress(true);
            socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            socket.bind(new InetSocketAddress(local, server.getLocalPort()));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        } finally {
            server.setOption(StandardSocketOptions.SO_REUSEPORT, false);
        }
    }

    private static void connect(Socket socket, Subscriber subscriber, CompletableFuture<Void> answer) {
        try (socket) {
            socket.connect(subscriber.client(), RESET_MILLIS);
        } catch (ConnectException | BindException e) {
            // "Connection refused" is the usual end: the client no longer has the connection.
            log.debug("Reset of the JMX connection {} of another node: {}", subscriber, e.getMessage());
        } catch (IOException e) {
            log.debug("The client of the JMX connection {} does not answer: {}", subscriber, e.getMessage());
            answer.completeExceptionally(e);
        }
        answer.complete(null);
    }

    /** RMI closes only the listening socket. */
    void closeConnections() {
        for (ClientSocket socket : List.copyOf(open)) {
            try {
                socket.close();
            } catch (IOException e) {
                log.debug("Cannot close the JMX connection {}: {}", socket, e.getMessage());
            }
        }
    }
}
