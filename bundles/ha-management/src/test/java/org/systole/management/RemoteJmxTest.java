package org.systole.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.sun.tools.jconsole.JConsoleContext;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.NotBoundException;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import javax.management.ObjectName;
import javax.management.ReflectionException;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.console.Console;
import org.systole.core.console.Patience;
import org.systole.management.bean.FakeInstruments;
import org.systole.management.event.FakeConsole;
import org.systole.management.login.FakeAccounts;
import org.systole.management.login.ManagementConfig;
import org.systole.management.rmi.Tunnel;

/** The JDK's own clients, with TLS and through tunnels. */
class RemoteJmxTest {
    private static final String ALL_ADDRESSES = "jmx.address=0.0.0.0\n";

    /** Shared, so that the certificate is generated once. */
    @TempDir
    private static Path base;

    private static X509Certificate certificate;

    private final FakeConsole console = new FakeConsole();
    private final List<AutoCloseable> open = new ArrayList<>();
    private int port;
    private Tunnel tunnel;
    private String password;

    @BeforeAll
    static void trustTheNode() throws Exception {
        Files.createDirectories(base.resolve("var"));
        ManagementConfig.read(Files.writeString(base.resolve("management.conf"), ALL_ADDRESSES))
                .listener("jmx")
                .tlsForAllAddresses(() -> "node1", List.of("gateway.example.org"));
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(base.resolve("var/jmx.p12"))) {
            store.load(in, "systole".toCharArray());
        }
        certificate = (X509Certificate) store.getCertificate("console");
        RmiTrustStore.install(certificate);
    }

    @BeforeEach
    void choosePorts() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        tunnel = new Tunnel(port);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
        tunnel.close();
    }

    private void start(String settings) throws Exception {
        Files.writeString(base.resolve("management.conf"), "jolokia.port=0\njmx.port=" + port + "\n" + settings);
        Management management = new Management(
                new Management.Node(console, new FakeAccounts(), new FakeInstruments()),
                base,
                ManagementFactory::getPlatformMBeanServer,
                new Calm(() -> false, Duration.ofMillis(1), Patience.of(10)));
        open.add(management::end);
        management.awaitOpen();
        password = Files.readString(base.resolve("var/admin.password")).strip();
    }

    private static String url(String address, String name) {
        return "service:jmx:rmi:///jndi/rmi://" + address + "/" + name;
    }

    private String tunnelUrl() {
        return url("localhost:" + tunnel.port(), "jmxrmi@localhost:" + tunnel.port());
    }

    @SuppressWarnings("BanJNDI") // the server is this test's own
    private JMXConnector connect(String url) throws IOException {
        return JMXConnectorFactory.connect(
                new JMXServiceURL(url), Map.of(JMXConnector.CREDENTIALS, new String[] {"admin", password}));
    }

    private Object clusterName(String url) throws Exception {
        try (JMXConnector connector = connect(url)) {
            return connector
                    .getMBeanServerConnection()
                    .getAttribute(new ObjectName("org.systole:type=Cluster"), "Name");
        }
    }

    /** As JConsole's window does. With {@code secure}, it has not been told to accept an insecure connection. */
    private Object jconsoleReads(boolean secure, Class<?>[] types, Object... arguments) throws Exception {
        Class<?> type = Class.forName("sun.tools.jconsole.ProxyClient");
        JConsoleContext client =
                (JConsoleContext) type.getMethod("getProxyClient", types).invoke(null, arguments);
        Method connect = type.getDeclaredMethod("connect", boolean.class);
        connect.setAccessible(true);
        connect.invoke(client, secure);
        try {
            assertThat(client.getConnectionState()).isEqualTo(JConsoleContext.ConnectionState.CONNECTED);
            return client.getMBeanServerConnection().getAttribute(new ObjectName("org.systole:type=Cluster"), "Name");
        } finally {
            type.getMethod("disconnect").invoke(client);
        }
    }

    private Object jconsoleReads(boolean secure, String host, int at) throws Exception {
        Class<?>[] types = {String.class, int.class, String.class, String.class};
        return jconsoleReads(secure, types, host, at, "admin", password);
    }

    @Test
    void everyCallGoesThroughATunnelOnAnotherPort() throws Exception {
        start("");

        assertThat(clusterName(tunnelUrl())).isEqualTo("pvfs");

        assertThat(tunnel.traffic()).as("the login and the answer").contains(password, "pvfs");
    }

    @Test
    void withTlsOnlyTheLookupIsReadable() throws Exception {
        start(ALL_ADDRESSES);

        try (JMXConnector connector = connect(tunnelUrl())) {
            int before = tunnel.traffic().length();
            ObjectName node = new ObjectName("org.systole:type=Node,node=\"node2\"");
            connector.getMBeanServerConnection().invoke(node, "standby", null, null);
            assertThat(tunnel.traffic().length()).isGreaterThan(before);
        }

        assertThat(tunnel.traffic()).contains("jmxrmi@").doesNotContain(password, "standby");
        assertThat(console.calls())
                .containsExactly(new Console.Call(List.of("systole", "standby", "node2"), "admin", "jmx", "127.0.0.1"));
    }

    @Test
    void aClientIsSentToTheAddressAtWhichItArrived() throws Exception {
        start(ALL_ADDRESSES);

        for (String host : List.of("127.0.0.1", "127.0.0.2")) {
            assertThat(LocateRegistry.getRegistry(host, port).lookup("jmxrmi").toString())
                    .contains(host + ":" + port, "SslRMIClientSocketFactory");
        }
        assertThat(clusterName(url("127.0.0.1:" + port, "jmxrmi"))).isEqualTo("pvfs");
    }

    @Test
    void jconsoleConnectsSecurelyInBothForms() throws Exception {
        start(ALL_ADDRESSES);

        assertThat(jconsoleReads(true, "127.0.0.1", port)).isEqualTo("pvfs");
        Class<?>[] types = {String.class, String.class, String.class};
        assertThat(jconsoleReads(false, types, tunnelUrl(), "admin", password)).isEqualTo("pvfs");
        assertThat(tunnel.traffic()).isNotEmpty().doesNotContain(password);
    }

    @Test
    void jconsoleUsesTheShortFormThroughAnAdvertisedTunnel() throws Exception {
        start("jmx.advertise=localhost:" + tunnel.port());

        assertThat(jconsoleReads(false, "localhost", tunnel.port())).isEqualTo("pvfs");

        assertThat(tunnel.traffic()).contains(password, "pvfs");
    }

    @Test
    void theSelfSignedCertificateNamesEveryAddressOfAStub() throws Exception {
        assertThat(certificate.getSubjectAlternativeNames())
                .extracting(name -> (String) name.get(1))
                .contains("node1", "localhost", "127.0.0.1", "gateway.example.org");
    }

    @Test
    void anUnusableCertificateLeavesThePortClosed() throws Exception {
        start(ALL_ADDRESSES + "jmx.certificate=no.pem\njmx.key=no.key");

        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "jmxrmi@", "jmxrmi@localhost", "jmxrmi@localhost:70000"})
    void otherNamesAreNotBound(String name) throws Exception {
        start("");
        Registry registry = LocateRegistry.getRegistry("127.0.0.1", port);

        assertThatThrownBy(() -> registry.lookup(name)).isInstanceOf(NotBoundException.class);
    }

    @Test
    void silentConnectionsAreLimitedAndDelayNoClient() throws Exception {
        start(ALL_ADDRESSES);
        List<Socket> silent = new ArrayList<>(List.of(new Socket(InetAddress.getLoopbackAddress(), port)));
        assertThat(clusterName(tunnelUrl())).isEqualTo("pvfs");

        while (silent.size() <= 128) {
            silent.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
        silent.get(128).setSoTimeout(30_000);
        assertThat(silent.get(128).getInputStream().read())
                .as("closed by the node")
                .isEqualTo(-1);

        for (Socket socket : silent) {
            socket.close();
        }
        await().ignoreExceptions()
                .until(() -> clusterName(url("127.0.0.1:" + port, "jmxrmi")).equals("pvfs"));
    }

    @Test
    void anInvalidAdvertisedAddressIsReported() throws IOException {
        ManagementSettings settings =
                ManagementSettings.of(Files.writeString(base.resolve("other.conf"), "jmx.advertise=18779"));

        assertThat(settings.jmxAdvertised()).isEmpty();
        assertThat(settings.problems()).singleElement().asString().contains("jmx.advertise=18779 is not HOST:PORT");
    }

    @Test
    void aNewPasswordEndsAnOpenConnection() throws Exception {
        start("");
        try (JMXConnector connector = connect(tunnelUrl())) {
            assertThat(connector.getMBeanServerConnection().getMBeanCount()).isPositive();
            Files.writeString(base.resolve("var/admin.password"), "another password");

            assertThatThrownBy(() -> connector.getMBeanServerConnection().getMBeanCount())
                    .hasMessageContaining("new password");
        }
    }

    @Test
    void requestsAreLimitedInSizeAndInTheirClasses() throws Exception {
        start("");
        String url = url("127.0.0.1:" + port, "jmxrmi");
        try (JMXConnector connector = connect(url)) {
            assertThat(passesTheFilter(connector, "x".repeat(22 << 20))).isTrue();
            assertThat(passesTheFilter(connector, "x".repeat(1 << 20))).isTrue();
            assertThat(passesTheFilter(connector, "x".repeat(25 << 20))).isFalse();
            assertThat(passesTheFilter(connector, new HashSet<>())).isFalse();
            assertThat(passesTheFilter(connector, new String[] {"x"})).isTrue();
        }
        password = "x".repeat(1 << 20);
        assertThatThrownBy(() -> connect(url)).isInstanceOf(IOException.class);
    }

    private static boolean passesTheFilter(JMXConnector connector, Object argument) {
        return catchThrowable(() -> connector
                        .getMBeanServerConnection()
                        .invoke(
                                new ObjectName("org.systole:type=Cluster"),
                                "unknown",
                                new Object[] {argument},
                                new String[] {"java.lang.Object"}))
                instanceof ReflectionException;
    }
}
