package org.systole.management.rmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.AccessException;
import java.rmi.Remote;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIClientSocketFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.MBeanServerFactory;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIServer;
import javax.net.ssl.SSLContext;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RmiEndpointTest {
    private RmiEndpoint endpoint;
    private JMXConnectorServer connector;
    private int port;
    private Map<String, ?> environment = Map.of();

    private Registry open(Optional<SSLContext> tls) throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        endpoint = new RmiEndpoint(address, tls, Optional.empty(), environment, user -> false, user -> true);
        connector = new RMIConnectorServer(
                new JMXServiceURL("rmi", "127.0.0.1", port),
                Map.of(),
                endpoint.server(),
                MBeanServerFactory.newMBeanServer());
        connector.start();
        endpoint.open();
        return LocateRegistry.getRegistry("127.0.0.1", port);
    }

    @AfterEach
    void close() throws IOException {
        connector.stop();
        endpoint.close();
    }

    @Test
    void lookupsDoNotAccumulate() throws Exception {
        Registry registry = open(Optional.empty());

        for (int zeros = 0; zeros < 3; zeros++) {
            for (int last = 1; last <= RmiEndpoint.MAX_NAMES / 2; last++) {
                registry.lookup("jmxrmi@127.0." + zeros + "." + last + ":" + port);
            }
        }

        assertThat(registry.list()).hasSize(RmiEndpoint.MAX_NAMES);
        assertThat(((RMIServer) registry.lookup("jmxrmi@127.0.0.1:" + port)).getVersion())
                .isNotEmpty();
    }

    @Test
    void onlyStringsAreDeserializedBeforeTheLogin() throws Exception {
        RMIServer server = (RMIServer) open(Optional.empty()).lookup("jmxrmi");

        assertThatThrownBy(() -> server.newClient(new ArrayList<String>())).hasStackTraceContaining("REJECTED");
        server.newClient(new String[] {"user", "password"}).close();
    }

    private record PlainSockets() implements RMIClientSocketFactory, java.io.Serializable {
        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return new Socket(host, port);
        }
    }

    @Test
    void aTlsPortRefusesALoginWithoutTls() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes) {
            {
                enableReplaceObject(true);
            }

            @Override
            protected Object replaceObject(Object object) {
                return object instanceof SslRMIClientSocketFactory ? new PlainSockets() : object;
            }
        }) {
            out.writeObject(open(Optional.of(SSLContext.getDefault())).lookup("jmxrmi"));
        }
        RMIServer withoutTls =
                (RMIServer) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        assertThatThrownBy(() -> withoutTls.newClient(new String[] {"user", "password"}))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("only over TLS");
    }

    @Test
    void aLocalClientCannotChangeTheRegistry() throws Exception {
        Registry registry = open(Optional.empty());
        Remote stub = registry.lookup("jmxrmi");

        assertThatThrownBy(() -> registry.bind("other", stub)).hasRootCauseInstanceOf(AccessException.class);
        assertThatThrownBy(() -> registry.rebind("jmxrmi", stub)).hasRootCauseInstanceOf(AccessException.class);
        assertThatThrownBy(() -> registry.unbind("jmxrmi")).hasRootCauseInstanceOf(AccessException.class);
        assertThat(registry.list()).containsExactly("jmxrmi");
    }

    @Test
    void aLoginStillKnowsTheClientsAddress() throws Exception {
        List<String> hosts = new CopyOnWriteArrayList<>();
        JMXAuthenticator login = credentials -> {
            hosts.add(RmiEndpoint.clientHost());
            return new Subject();
        };
        environment = Map.of(JMXConnectorServer.AUTHENTICATOR, login);

        ((RMIServer) open(Optional.empty()).lookup("jmxrmi")).newClient(null).close();

        assertThat(hosts).containsExactly("127.0.0.1");
    }
}
