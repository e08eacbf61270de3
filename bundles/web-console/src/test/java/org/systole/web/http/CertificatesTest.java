package org.systole.web.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.management.login.Certificates;

class CertificatesTest {
    private static final char[] STORE = "systole".toCharArray();

    @TempDir
    private Path base;

    private static KeyStore read(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, STORE);
        }
        return store;
    }

    private static String pem(String kind, byte[] encoded) {
        return "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END " + kind
                + "-----\n";
    }

    /** What a client who trusts this certificate alone, and looks at the name in it, gets from the server. */
    private static String ask(SSLContext served, KeyStore trusted) throws IOException, GeneralSecurityException {
        KeyStore anchors = KeyStore.getInstance("PKCS12");
        anchors.load(null, null);
        anchors.setCertificateEntry("console", trusted.getCertificate("console"));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(anchors);
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, trust.getTrustManagers(), null);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (WebServer server = WebServer.open(
                        new InetSocketAddress(loopback, 0),
                        Optional.of(served),
                        WebServer.PATIENCE,
                        request -> Response.json(200, String.valueOf(request.secure())));
                SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", server.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aNodeMakesItsOwnOnceAndOnlyItsOwnerReadsIt() throws Exception {
        Path file = base.resolve("console.p12");
        SSLContext made = Certificates.ofNode(file, List.of("dns:node1", "ip:127.0.0.1"), Clock.systemUTC());
        byte[] first = Files.readAllBytes(file);

        assertThat(ask(made, read(file))).contains("200 OK").endsWith("true");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        Certificates.ofNode(file, List.of("dns:node1"), Clock.systemUTC());
        assertThat(Files.readAllBytes(file)).isEqualTo(first);

        Certificates.ofNode(file, List.of("dns:node1"), Clock.offset(Clock.systemUTC(), Duration.ofDays(780)));
        assertThat(Files.readAllBytes(file)).as("shortly before it ends").isNotEqualTo(first);
        try (Stream<Path> left = Files.list(base)) {
            assertThat(left).containsExactly(file);
        }
    }

    @Test
    void theSitesOwnIsTakenAsAuthoritiesGiveIt() throws Exception {
        Path file = base.resolve("console.p12");
        Certificates.ofNode(file, List.of("ip:127.0.0.1"), Clock.systemUTC());
        KeyStore store = read(file);
        byte[] secret = store.getKey("console", STORE).getEncoded();
        Path certificate = Files.writeString(
                base.resolve("site.pem"),
                pem("CERTIFICATE", store.getCertificate("console").getEncoded()));
        Path key = Files.writeString(base.resolve("site.key"), pem("PRIVATE KEY", secret));

        assertThat(ask(Certificates.ofSite(certificate, key), store)).contains("200 OK");

        Files.writeString(key, pem("EC PRIVATE KEY", secret));
        assertThatThrownBy(() -> Certificates.ofSite(certificate, key)).hasMessageContaining("openssl pkcs8 -topk8");
        assertThatThrownBy(() -> Certificates.ofSite(key, key)).isInstanceOf(IOException.class);
    }
}
