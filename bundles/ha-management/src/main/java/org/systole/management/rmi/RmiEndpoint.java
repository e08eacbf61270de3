package org.systole.management.rmi;

import java.io.IOException;
import java.io.ObjectInputFilter;
import java.net.InetSocketAddress;
import java.rmi.NoSuchObjectException;
import java.rmi.NotBoundException;
import java.rmi.Remote;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.UnicastRemoteObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.management.remote.NotificationResult;
import javax.management.remote.TargetedNotification;
import javax.management.remote.rmi.RMIConnection;
import javax.management.remote.rmi.RMIConnectionImpl;
import javax.management.remote.rmi.RMIConnectionImpl_Stub;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import javax.management.remote.rmi.RMIServer;
import javax.management.remote.rmi.RMIServerImpl;
import javax.management.remote.rmi.RMIServerImpl_Stub;
import javax.net.ssl.SSLContext;
import javax.security.auth.Subject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry and the JMX server on one port.
 *
 * <p>An RMI client connects to the address in the stub that it has looked up, and never tells the server which address
 * it used for the lookup. So the name selects the address: {@code jmxrmi@HOST:PORT} gives stubs for that address, and
 * {@code jmxrmi} for the advertised one, or else for the one at which the connection arrived.
 *
 * <p>With TLS, a lookup may still be unencrypted, as that is all that most clients can do. A login may not.
 */
public final class RmiEndpoint implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RmiEndpoint.class);
    private static final String NAME = "jmxrmi";

    /** A lookup needs no login, so the least recently used name is dropped beyond this number. */
    static final int MAX_NAMES = 256;

    /** Credentials are two strings; nothing else may be deserialized before the login. */
    private static final ObjectInputFilter CREDENTIALS =
            ObjectInputFilter.Config.createFilter("maxarray=2;maxdepth=2;java.lang.String;!*");

    private final int port;
    private final boolean tls;
    private final Optional<StubAddress> advertised;
    private final SharedPort sockets;
    private final RMIServerImpl server;

    // Guarded by this.
    private final Map<String, LoginServer> bound = new LinkedHashMap<>(16, 0.75f, true);
    private Optional<Registry> registry = Optional.empty();

    /**
     * @param environment of the JMX connector server
     * @param readers whether a user may still receive notifications, which do not pass the MBean server's guard
     */
    public RmiEndpoint(
            InetSocketAddress address,
            Optional<SSLContext> tls,
            Optional<StubAddress> advertised,
            Map<String, ?> environment,
            Predicate<Subject> administrators,
            Predicate<Subject> readers)
            throws IOException {
        this.port = address.getPort();
        this.tls = tls.isPresent();
        this.advertised = advertised;
        this.sockets = new SharedPort(address.getAddress(), tls, this::bind);
        this.server = new RMIJRMPServerImpl(port, null, sockets, environment) {
            @Override
            protected RMIConnection makeClient(String id, Subject user) throws IOException {
                RMIConnection client = new RMIConnectionImpl(this, id, getDefaultClassLoader(), user, environment) {
                    @Override
                    public NotificationResult fetchNotifications(long next, int max, long timeout) throws IOException {
                        ClientSocket.current().awaitsNotifications();
                        NotificationResult result = super.fetchNotifications(next, max, timeout);
                        return result == null || readers.test(user)
                                ? result
                                : new NotificationResult(
                                        result.getEarliestSequenceNumber(),
                                        result.getNextSequenceNumber(),
                                        new TargetedNotification[0]);
                    }
                };
                UnicastRemoteObject.exportObject(
                        client, port, null, sockets, new RequestFilter(() -> administrators.test(user)));
                return client;
            }
        };
    }

    /** The server to create the JMX connector server with. */
    public RMIServerImpl server() {
        return server;
    }

    public StrandedClients.Port port() {
        return sockets;
    }

    /** The address of the client whose call this thread executes. RMI itself does not know it. */
    public static String clientHost() {
        return ClientSocket.current().clientAddress().getHostAddress();
    }

    /** Starts to answer lookups. No client can change the registry. */
    public synchronized void open() throws IOException {
        registry = Optional.of(LocateRegistry.createRegistry(port, null, sockets));
    }

    private synchronized void bind(String name) throws IOException {
        Optional<Supplier<StubAddress>> address = addressFor(name);
        if (address.isEmpty() || registry.isEmpty()) {
            return;
        }
        LoginServer login = bound.get(name);
        if (login == null) {
            login = new LoginServer(address.get());
            UnicastRemoteObject.exportObject(login, port, null, sockets, CREDENTIALS);
            bound.put(name, login);
        }
        registry.get().rebind(name, new RMIServerImpl_Stub(new RedirectedRef(login, address.get(), tls)));
        if (bound.size() > MAX_NAMES) {
            String eldest = bound.keySet().iterator().next();
            unexport(bound.remove(eldest));
            try {
                registry.get().unbind(eldest);
            } catch (NotBoundException e) {
                log.debug("The JMX name {} was already unbound.", eldest);
            }
        }
    }

    private Optional<Supplier<StubAddress>> addressFor(String name) {
        if (name.equals(NAME)) {
            return Optional.of(() -> advertised.orElseGet(this::arrivalAddress));
        }
        return name.startsWith(NAME + "@")
                ? StubAddress.parse(name.substring(NAME.length() + 1)).map(address -> () -> address)
                : Optional.empty();
    }

    private StubAddress arrivalAddress() {
        return new StubAddress(ClientSocket.current().getLocalAddress().getHostAddress(), port);
    }

    /** Logs a client in, and returns a connection with the same address as this object's stub. */
    private final class LoginServer implements RMIServer {
        private final Supplier<StubAddress> address;

        LoginServer(Supplier<StubAddress> address) {
            this.address = address;
        }

        @Override
        public String getVersion() {
            return server.getVersion();
        }

        @Override
        public RMIConnection newClient(Object credentials) throws IOException {
            if (tls && !ClientSocket.current().isEncrypted()) {
                throw new SecurityException("this port accepts logins only over TLS");
            }
            return new RMIConnectionImpl_Stub(new RedirectedRef(server.newClient(credentials), address, tls));
        }
    }

    private static void unexport(Remote object) {
        try {
            UnicastRemoteObject.unexportObject(object, true);
        } catch (NoSuchObjectException e) {
            log.debug("A remote JMX object was already closed: {}", e.getMessage());
        }
    }

    /** Call it after the connector server has stopped. */
    @Override
    public synchronized void close() {
        bound.values().forEach(RmiEndpoint::unexport);
        bound.clear();
        registry.ifPresent(RmiEndpoint::unexport);
        registry = Optional.empty();
        sockets.closeConnections();
    }
}
