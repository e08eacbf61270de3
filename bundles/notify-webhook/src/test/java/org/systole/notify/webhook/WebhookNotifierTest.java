package org.systole.notify.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;
import org.systole.support.Json;

class WebhookNotifierTest {
    private static final String PASSWORD = "changeit";

    private final Hook hook = plain();

    @TempDir
    Path directory;

    private static Hook plain() {
        try {
            return new Hook(null);
        } catch (IOException e) {
            throw new IllegalStateException("no port on loopback", e);
        }
    }

    @AfterEach
    void close() {
        hook.close();
    }

    private static ClusterEvent event(String title) {
        return new ClusterEvent(
                "7.15.0", Instant.EPOCH, Kind.NODE_LOST, "node2", "", title, "It was silent.", Map.of("a", "\"1\""));
    }

    private static Delivery send(String url, ClusterEvent event, String... parameters) throws InterruptedException {
        Map<String, String> all = new TreeMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            all.put(parameters[i], parameters[i + 1]);
        }
        return new WebhookNotifier().deliver(new Request(event, url, all, Duration.ofSeconds(20)));
    }

    private String body(String title, String... parameters) throws InterruptedException {
        assertThat(send(hook.url("/x"), event(title), parameters)).isEqualTo(new Delivery.Delivered());
        return hook.posts().get(hook.posts().size() - 1).body();
    }

    private static String refusal(Delivery delivery) {
        return delivery instanceof Delivery.Refused refused ? refused.reason() : "not refused: " + delivery;
    }

    @ParameterizedTest
    @CsvSource({"429,30,30", "503,120,120", "429,'',0"})
    void passesOnHowLongTheReceiverAsksToWait(int status, String header, int seconds) throws InterruptedException {
        assertThat(send(hook.answering(status).retryAfter(header).url("/x"), event("t")))
                .isInstanceOfSatisfying(
                        Delivery.TryAgain.class,
                        again -> assertThat(again.after()).hasSeconds(seconds));
    }

    @Test
    void tellsEveryFactByItsName() throws InterruptedException {
        assertThat(body("node2 \"x\"\n\u001b[31m"))
                .isEqualTo("{\"id\":\"7.15.0\",\"time\":\"1970-01-01T00:00:00Z\",\"kind\":\"node.lost\","
                        + "\"severity\":\"critical\",\"node\":\"node2\",\"resource\":\"\","
                        + "\"title\":\"node2 \\\"x\\\"\\u000a\\u001b[31m\",\"text\":\"It was silent.\","
                        + "\"details\":{\"a\":\"\\\"1\\\"\"}}");
    }

    @Test
    void callsNobodyInAChatRoom() throws InterruptedException {
        String title = "<!channel> *a* & <users/all>";
        assertThat(body(title, "format", "slack"))
                .isEqualTo("{\"text\":\"&lt;!channel&gt; *a* &amp; &lt;users/all&gt;. It was silent."
                        + " Its resources can start elsewhere only when it is known to be down.\"}");
        assertThat(body(title, "format", "discord")).contains("\\\\*a\\\\*", "\"allowed_mentions\":{\"parse\":[]}");
        assertThat(body(title, "format", "googlechat")).doesNotContain("<");
        assertThat(body(title, "format", "teams")).contains("\"RichTextBlock\"", "AdaptiveCard", title);
        assertThat(body(title, "format", "telegram", "chat", "-100")).startsWith("{\"chat_id\":\"-100\",\"text\":");
    }

    @Test
    void aRepetitionHasTheSameKey() throws InterruptedException {
        body("a");
        body("a");
        assertThat(hook.posts().get(0).key())
                .startsWith("systole-")
                .isEqualTo(hook.posts().get(1).key());
    }

    @Test
    void logsInWithoutShowingIt() throws InterruptedException {
        body("a", "user", "ha", "password", "s3cr3t");
        body("a", "token", "t0k3n");
        assertThat(hook.posts())
                .extracting(Hook.Post::authorization)
                .containsExactly("Basic aGE6czNjcjN0", "Bearer t0k3n");

        assertThat(refusal(send("http://ha:s3cr3t@127.0.0.1/x", event("a"))))
                .contains("password_file")
                .doesNotContain("s3cr3t");
        assertThat(refusal(send("http://ha:s3cr3t@127.0.0.1/ x", event("a")))).doesNotContain("s3cr3t");
        assertThat(refusal(send("http://chat.example.org/x", event("a"), "token", "t0k3n")))
                .contains("use https")
                .doesNotContain("t0k3n");
        assertThat(refusal(send("room", event("a"), "secret_url", "https:/s3cr3t")))
                .doesNotContain("s3cr3t");
    }

    @ParameterizedTest
    @CsvSource({"500,true", "429,true", "408,true", "302,false", "400,false", "404,false", "401,false"})
    void whatMayPassIsTriedAgain(int status, boolean again) throws InterruptedException {
        hook.answering(status);
        assertThat(send(hook.url("/x"), event("a")))
                .isInstanceOf(again ? Delivery.TryAgain.class : Delivery.Refused.class)
                .asString()
                .contains("responded with HTTP status " + status);
    }

    @Test
    void badParametersAreNamed() throws InterruptedException {
        assertThat(refusal(send("ops@example.org", event("a")))).contains("is not a valid URL");
        assertThat(refusal(send("file:///etc/passwd", event("a")))).contains("is not a valid URL");
        assertThat(refusal(send(hook.url("/"), event("a"), "format", "irc"))).contains("use one of json, slack, teams");
        assertThat(refusal(send(hook.url("/"), event("a"), "format", "telegram")))
                .contains("chat_id");
        assertThat(refusal(send(hook.url("/"), event("a"), "ca_file", "/missing")))
                .contains("ca_file=/missing");
        assertThat(refusal(send(hook.url("/"), event("a"), "token", "a\r\nb"))).contains("invalid in an HTTP header");
        assertThat(hook.posts()).isEmpty();
    }

    @Test
    void believesOnlyWhomItTrusts() throws IOException, InterruptedException, GeneralSecurityException {
        Path store = directory.resolve("server.p12");
        keytool("-genkeypair", "-alias", "a", "-keyalg", "EC", "-dname", "CN=x", "-ext", "san=ip:127.0.0.1", store);
        Path pem = directory.resolve("server.pem");
        keytool("-exportcert", "-rfc", "-alias", "a", "-file", pem.toString(), store);
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys, PASSWORD.toCharArray());
        SSLContext seal = SSLContext.getInstance("TLS");
        seal.init(own.getKeyManagers(), null, null);
        try (Hook sealed = new Hook(seal)) {
            assertThat(refusal(send(sealed.url("/x"), event("a")))).contains("ca_file");
            assertThat(send(sealed.url("/x"), event("a"), "ca_file", pem.toString()))
                    .isEqualTo(new Delivery.Delivered());
            assertThat(sealed.posts()).hasSize(1);
        }
    }

    @Test
    void aConnectionThatIsClosedDuringTheHandshakeIsRetried() throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            Thread proxy = new Thread(() -> closeAfterClientHello(server));
            proxy.setDaemon(true);
            proxy.start();

            assertThat(send("https://127.0.0.1:" + server.getLocalPort() + "/", event("t")))
                    .isInstanceOf(Delivery.TryAgain.class);
        }
    }

    private static void closeAfterClientHello(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.shutdownOutput();
                client.getInputStream().readAllBytes();
            } catch (IOException e) {
                return;
            }
        }
    }

    private static void keytool(Object... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>();
        all.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        for (Object word : words) {
            if (word instanceof Path store) {
                all.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
            } else {
                all.add(word.toString());
            }
        }
        assertThat(new ProcessBuilder(all).start().waitFor()).isZero();
    }

    @Test
    void anyTextMakesOneJsonString() {
        Random random = new Random(7);
        for (int i = 0; i < 2000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, 0x3000).forEach(c -> text.append((char) (c < 0x2000 ? c % 128 : c)));
            String json = Json.SURROGATE_SAFE.write(text.toString());
            assertThat(json).matches("\"([^\"\\\\\\p{Cntrl}]|\\\\[\"\\\\]|\\\\u[0-9a-f]{4})*\"");
        }
    }
}
