package org.systole.management.access;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.management.MBeanServer;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXPrincipal;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.net.ssl.SSLContext;
import javax.security.auth.Subject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.console.Accounts.Account;
import org.systole.management.bean.CallingUser;
import org.systole.management.event.ClusterWatch;
import org.systole.management.login.Logins;
import org.systole.management.rmi.RmiEndpoint;
import org.systole.management.rmi.StrandedClients;
import org.systole.management.rmi.StubAddress;

/**
 * Remote JMX over RMI, for users who may read the whole cluster. The JVM's own agent is not used, because it opens a
 * second port on all addresses and does not work through a tunnel.
 */
public final class RemoteJmx implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RemoteJmx.class);
    private static final String LOOPBACK = "127.0.0.1";

    /** Without it, RMI looks up the name of this machine, which can take long. */
    private static final String HOST_PROPERTY = "java.rmi.server.hostname";

    private final StubAddress address;
    private final RmiEndpoint endpoint;
    private final JMXConnectorServer connector;

    private RemoteJmx(StubAddress address, RmiEndpoint endpoint, JMXConnectorServer connector) {
        this.address = address;
        this.endpoint = endpoint;
        this.connector = connector;
    }

    /**
     * Serves from now on.
     *
     * @param advertised where clients are sent, if not to the address at which their connection arrived
     * @throws IOException where the port is taken
     */
    public static RemoteJmx open(
            InetSocketAddress address,
            Optional<SSLContext> tls,
            Optional<StubAddress> advertised,
            MBeanServer server,
            ClusterWatch watch,
            Logins logins)
            throws IOException {
        if (System.getProperty(HOST_PROPERTY) == null) {
            System.setProperty(HOST_PROPERTY, LOOPBACK);
        }
        Optional<StubAddress> ofProperty = Optional.of(System.getProperty(HOST_PROPERTY))
                .filter(host -> !host.equals(LOOPBACK))
                .map(host -> new StubAddress(host, address.getPort()));
        Map<String, Object> environment = new HashMap<>();
        environment.put(JMXConnectorServer.AUTHENTICATOR, new Login(logins));
        // Credentials are two strings; nothing else may be unmarshalled before the login.
        environment.put(RMIConnectorServer.CREDENTIALS_FILTER_PATTERN, "java.lang.String;!*");
        RmiEndpoint endpoint = new RmiEndpoint(
                address,
                tls,
                advertised.or(() -> ofProperty),
                environment,
                user -> user.getPrincipals(JMXPrincipal.class).stream()
                        .anyMatch(name -> logins.isAdministrator(name.getName())),
                user -> user.getPrincipals(JMXPrincipal.class).stream()
                        .anyMatch(name -> mayRead(logins, name.getName(), CallingUser.passwordSeal(user))));
        JMXConnectorServer connector = new RMIConnectorServer(
                new JMXServiceURL("rmi", LOOPBACK, address.getPort()), environment, endpoint.server(), server);
        connector.setMBeanServerForwarder(
                GuardedServer.forwarder(watch, user -> mayRead(logins, user, CallingUser.passwordSeal())));
        InetAddress unmapped = InetAddress.getByAddress(address.getAddress().getAddress());
        RemoteJmx jmx =
                new RemoteJmx(new StubAddress(unmapped.getHostAddress(), address.getPort()), endpoint, connector);
        try {
            connector.start();
            endpoint.open();
            return jmx;
        } catch (IOException e) {
            jmx.close();
            throw e;
        }
    }

    private static boolean mayRead(Logins logins, String user, Optional<String> seal) {
        return logins.account(user).filter(Account::readsAll).isPresent()
                && logins.seal(user, "jmx").equals(seal);
    }

    public StrandedClients.Port port() {
        return endpoint.port();
    }

    /** Where clients find it. */
    public String url() {
        return "service:jmx:rmi://" + address + "/jndi/rmi://" + address + "/jmxrmi";
    }

    /** Asks for user and password. */
    private record Login(Logins logins) implements JMXAuthenticator {
        @Override
        public Subject authenticate(Object credentials) {
            if (!(credentials instanceof String[] pair) || pair.length != 2 || pair[0] == null || pair[1] == null) {
                throw new SecurityException("user name and password are required");
            }
            String from = RmiEndpoint.clientHost();
            String seal = logins.seal(pair[0], "jmx").orElse("");
            Logins.Attempt attempt = logins.logIn(pair[0], pair[1], from, "JMX");
            if (attempt.seconds() > 0) {
                throw new SecurityException(attempt.delay().cause() + "; try again in " + attempt.seconds() + " s");
            }
            Account account =
                    attempt.account().orElseThrow(() -> new SecurityException("invalid user name or password"));
            if (!account.readsAll()) {
                throw new SecurityException(account.name()
                        + " may read only part of the cluster, but JMX requires read access to all of it");
            }
            // An external user has a name and a seal only after the login.
            return CallingUser.subject(
                    account.name(),
                    from,
                    account.name().equals(pair[0])
                            ? seal
                            : logins.seal(account.name(), "jmx").orElse(""));
        }
    }

    @Override
    public void close() {
        try {
            connector.stop();
        } catch (IOException e) {
            log.debug("Remote JMX did not shut down cleanly: {}", e.getMessage());
        }
        endpoint.close();
    }
}
