package org.systole.management.rmi;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMIServerSocketFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the listening socket. RMI serves all objects that are exported with one instance on the same port. */
final class SharedPort implements RMIServerSocketFactory {
    private static final Logger log = LoggerFactory.getLogger(SharedPort.class);

    /** Each connection takes a thread of the node, before its client has logged in. */
    static final int MAX_CONNECTIONS = 128;

    private final InetAddress address;
    private final Optional<SSLContext> tls;
    private final LookupDetector.Listener lookups;
    private final Set<ClientSocket> open = ConcurrentHashMap.newKeySet();

    SharedPort(InetAddress address, Optional<SSLContext> tls, LookupDetector.Listener lookups) {
        this.address = address;
        this.tls = tls;
        this.lookups = lookups;
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return new ServerSocket(port, MAX_CONNECTIONS, address) {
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
                ClientSocket socket = new ClientSocket(accepted, tls, lookups, open::remove);
                open.add(socket);
                return socket;
            }
        };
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
