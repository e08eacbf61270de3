package org.systole.notify.snmp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.api.notify.Notifier.Delivery;
import org.systole.api.notify.Notifier.Request;

class SnmpNotifierTest {
    private static final Path SNMPTRAPD = Path.of("/usr/sbin/snmptrapd");
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private static Delivery send(String recipient, String title, String... parameters) throws InterruptedException {
        Map<String, String> all = new TreeMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            all.put(parameters[i], parameters[i + 1]);
        }
        ClusterEvent event =
                new ClusterEvent("7.15.0", Instant.EPOCH, Kind.RESOURCE_STOPPED, "node2", "web", title, "", Map.of());
        return new SnmpNotifier().deliver(new Request(event, recipient, all, SOON));
    }

    private static String refusal(Delivery delivery) {
        return delivery instanceof Delivery.Refused refused ? refused.reason() : "not refused: " + delivery;
    }

    /** Net-SNMP's own receiver, on loopback. */
    private final class Trapd implements AutoCloseable {
        private final Path log = directory.resolve("log");
        private final int port;
        private final Process process;

        Trapd() throws IOException {
            try (DatagramSocket free = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
                port = free.getLocalPort();
            }
            Path settings = Files.writeString(directory.resolve("snmptrapd.conf"), """
                    authCommunity log hidden-one
                    createUser ops SHA "auth-s3cr3t" AES "priv-s3cr3t"
                    authUser log ops priv
                    """);
            ProcessBuilder program = new ProcessBuilder(
                    SNMPTRAPD.toString(),
                    "-f",
                    "-n",
                    "-C",
                    "-c",
                    settings.toString(),
                    "-On",
                    "-m",
                    "",
                    "-Lf",
                    log.toString(),
                    "udp:127.0.0.1:" + port);
            program.environment()
                    .put("SNMP_PERSISTENT_DIR", directory.resolve("kept").toString());
            process = program.redirectErrorStream(true)
                    .redirectOutput(directory.resolve("said").toFile())
                    .start();
        }

        String text() throws IOException {
            return Files.exists(log) ? Files.readString(log) : "";
        }

        String address() {
            return "127.0.0.1:" + port;
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void snmptrapdTakesWhatItsMibDescribes() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(SNMPTRAPD), "skipped: snmptrapd is not here; apt-get install snmptrapd");
        try (Trapd trapd = new Trapd()) {
            await().atMost(SOON).until(() -> trapd.text().contains("NET-SNMP version"));
            String[] user = {
                "snmp_version", "3", "user", "ops", "auth_password", "auth-s3cr3t", "priv_password", "priv-s3cr3t"
            };

            assertThat(send(trapd.address(), "by version 2c", "community", "hidden-one"))
                    .isEqualTo(new Delivery.Delivered());
            assertThat(send(trapd.address(), "a trap", "community", "hidden-one", "confirmed", "no"))
                    .isEqualTo(new Delivery.Delivered());
            assertThat(send(trapd.address(), "by version 3", user)).isEqualTo(new Delivery.Delivered());

            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(trapd.text()
                                    .lines()
                                    .filter(l -> l.contains(".1.3.6.1.6.3.1.1.4.1.0 = OID: .1.3.6.1.4.1.32723.2.1")))
                            .hasSize(3)
                            .allSatisfy(line -> assertThat(line)
                                    .contains(".32723.1.1.0 = STRING: \"node2\"")
                                    .contains(".32723.1.2.0 = STRING: \"web\"")
                                    .contains(".32723.1.3.0 = STRING: \"stop\"")
                                    .contains(".32723.1.9.0 = STRING: \"resource.stopped\""))
                            .anyMatch(line -> line.contains(".32723.1.4.0 = STRING: \"by version 2c\""))
                            .anyMatch(line -> line.contains(".32723.1.4.0 = STRING: \"a trap\""))
                            .anyMatch(line -> line.contains(".32723.1.4.0 = STRING: \"by version 3\"")));
            user[5] = "wr0ng-s3cr3t";
            assertThat(send(trapd.address(), "x", user))
                    .isInstanceOf(Delivery.TryAgain.class)
                    .asString()
                    .contains("a wrong community, user or passphrase")
                    .doesNotContain("s3cr3t");
        }
    }

    @Test
    void badParametersAreNamed() throws InterruptedException {
        assertThat(refusal(send("ops@example.org", "x"))).contains("is not a valid address");
        assertThat(refusal(send("127.0.0.1:99999", "x"))).contains("is not a valid address");
        assertThat(refusal(send("127.0.0.1", "x", "snmp_version", "4"))).contains("use one of [2c, 3]");
        assertThat(refusal(send("127.0.0.1", "x", "snmp_version", "3"))).contains("user is not set");
        assertThat(refusal(send("127.0.0.1", "x", "snmp_version", "3", "user", "a", "auth_password", "short")))
                .contains("auth_password is shorter than 8")
                .doesNotContain("short\"");
        assertThat(refusal(send("127.0.0.1", "x", "snmp_version", "3", "confirmed", "no")))
                .contains("confirmed=no");
    }

    @Test
    void aLongTextEndsWithAWholeCharacter() {
        assertThat(new String(Trap.cut("aaa\u00fc\u00fc", 6), StandardCharsets.UTF_8))
                .isEqualTo("aaa\u00fc");
        assertThat(Trap.cut("abc", 6)).hasSize(3);
        assertThat(new String(Trap.cut("a\ud83d\ude00", 4), StandardCharsets.UTF_8))
                .isEqualTo("a");
    }
}
