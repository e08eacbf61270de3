package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;

/** Types the manual's steps for one management address, and cuts the power of the node that has it. */
@Tag("cluster")
@Timeout(600)
class ManagementAddressIT {
    private static final String NAME = "cluster.example.org";
    private static final String PASSWORD = "correct-horse-battery";
    private static final String BASE = "/var/lib/systole/";
    private static final long STEP = 10_000;

    /** The time for the reset, and for the JMX client's new connection. */
    private static final Duration AFTER_THE_MOVE = Duration.ofSeconds(8);

    @TempDir
    private Path work;

    private TestCluster cluster;
    private Servers client;
    private String address;

    /** The cluster's events that the Jolokia client has got. */
    private final NavigableMap<Long, String> polled = new TreeMap<>();

    private long cursor;
    private long noticedByPoll;

    @Test
    void clientsGetEveryEventOfTheFailoverOfTheirNode() throws IOException, URISyntaxException {
        assumeTrue(Files.exists(Path.of("/usr/lib/nagios/plugins/check_http")), "skipped: check_http is not installed");
        try (TestCluster prepared = TestCluster.prepare("management-address", ClusterSpec.ofNodes(3));
                Servers servers = new Servers(prepared.bed()::onClient, work)) {
            cluster = prepared;
            client = servers;
            address = cluster.bed().addresses().virtual(20);
            String owner = setUp();
            assertThat(curl("9664/metrics")).contains("systole_health");
            assertThat(curl("8778/jolokia/read/com.example:type=Nothing/X")).contains("\"status\":404");

            long start = subscribe();
            cursor = start;
            eventually(() -> assertThat(cluster.run("node1", "attrd_updater -Q -N " + owner + " -n '#jmx-subscribers'")
                            .toString())
                    .contains(cluster.bed().addresses().client()));
            long cut = System.currentTimeMillis();
            cluster.cutPower(owner);
            eventually(() -> assertThat(poll()).contains("resource.moved management"));
            eventually(() -> assertThat(poll()).isEqualTo(notified()));

            assertThat(polled.values())
                    .containsSubsequence(
                            "node.lost " + owner,
                            "fencing.started " + owner,
                            "fencing.confirmed " + owner,
                            "resource.stopped management",
                            "resource.started management");
            assertThat(polled.firstKey()).isEqualTo((start / STEP + 1) * STEP);
            assertThat(polled.lastKey() - polled.firstKey()).isEqualTo((polled.size() - 1) * STEP);
            assertNoticed(cut);
            eventually(() -> assertThat(nagios()).contains("HTTP CRITICAL", " 503 ", "exit 2"));

            cluster.restorePower(owner);
            cluster.startSoftware(owner);
            String own = addressOf(owner);
            eventually(() -> assertThat(eventsAt(own, start).values())
                    .as("on the node that was off")
                    .startsWith(polled.values().toArray(String[]::new)));
            assertThat(eventsAt(own, start)).containsAllEntriesOf(polled);
        }
    }

    private interface Check {
        void run() throws IOException;
    }

    private static void eventually(Check check) {
        await().atMost(TestCluster.LIMIT).pollInterval(Duration.ofMillis(500)).untilAsserted(check::run);
    }

    /** The block of the page that has these words, with the address of the test. */
    private String typed(String page, String words) {
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Page.of(page).text())
                .results()
                .map(block -> block.group(1).strip().replace("192.0.2.100", address))
                .filter(block -> block.contains(words))
                .findFirst()
                .orElseThrow();
    }

    private String step(String words) {
        return typed("how-to/jmx.md", words);
    }

    /** Returns the node that has the address. */
    private String setUp() throws IOException {
        cluster.require("node1", step("openssl req"));
        for (String node : cluster.members()) {
            for (String file : List.of("management.pem", "management.key")) {
                Files.copy(
                        cluster.bed().inside("node1", BASE + file),
                        cluster.bed().inside(node, BASE + file),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
            cluster.require(node, step("for port in"));
        }
        cluster.startNodes();
        cluster.require("node1", "set -e; echo " + PASSWORD + " | {\n" + step("systole user add") + "\n}");
        Files.copy(cluster.bed().inside("node1", BASE + "management.pem"), work.resolve("management.pem"));
        Files.writeString(work.resolve(".netrc"), "machine " + NAME + " login monitor password " + PASSWORD + "\n");
        Files.writeString(work.resolve("hosts"), address + " " + NAME + "\n127.0.0.1 localhost\n");
        assertThat(onClient(address, step("-alias cluster"))).contains("Certificate was added");
        eventually(() -> assertThat(nagios()).contains("HTTP OK", "exit 0"));
        eventually(() -> assertThat(curl("7630/")).contains("<html"));
        // A node hashes a password once. On a busy test machine, that alone takes longer than the failover.
        for (String node : cluster.members()) {
            eventually(() -> assertThat(onClient(addressOf(node), "last=0\n" + step("eventsSince")))
                    .contains("\"status\":200"));
        }
        return cluster.members().stream()
                .filter(node -> cluster.require(node, "ip -o address").contains(address + "/"))
                .findFirst()
                .orElseThrow();
    }

    private String addressOf(String node) {
        return cluster.bed().addresses().node(cluster.bed().number(node));
    }

    /** For curl, the name has this address. */
    private String onClient(String target, String script) throws IOException {
        Files.writeString(work.resolve(".curlrc"), "noproxy = \"*\"\nconnect-to = \"" + NAME + "::" + target + ":\"\n");
        return client.ask("bash", "-c", "cd " + work + "; export HOME=$PWD\n" + script);
    }

    private String curl(String portAndPath) throws IOException {
        return onClient(address, "curl -sS --netrc -m 20 --cacert management.pem https://" + NAME + ":" + portAndPath);
    }

    private String nagios() throws IOException {
        return onClient(address, typed("how-to/monitoring.md", "check_http") + "; echo exit $?");
    }

    /** Returns the number after which the JMX client gets events. */
    private long subscribe() throws IOException, URISyntaxException {
        Path classes = Path.of(EventSubscriber.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        client.launch(
                "jmx",
                System.getProperty("java.home") + "/bin/java -XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts"
                        + " -Djavax.net.ssl.trustStore=systole.p12 -Djavax.net.ssl.trustStorePassword=changeit -cp "
                        + classes + " " + EventSubscriber.class.getName() + " " + NAME + ":8779 monitor " + PASSWORD);
        eventually(() -> assertThat(client.printed("jmx")).containsPattern("subscribed \\d+\n"));
        return number(client.printed("jmx"), "subscribed (\\d+)");
    }

    private static long number(String text, String pattern) {
        return Long.parseLong(Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in " + text))
                .group(1));
    }

    private List<String> notified() throws IOException {
        NavigableMap<Long, String> events = new TreeMap<>();
        Pattern.compile("event (\\d+0000) org.systole.(.*)")
                .matcher(client.printed("jmx"))
                .results()
                .forEach(event -> events.put(Long.parseLong(event.group(1)), event.group(2)));
        return List.copyOf(events.values());
    }

    private List<String> poll() throws IOException {
        polled.putAll(eventsAt(address, cursor));
        return List.copyOf(polled.values());
    }

    private NavigableMap<Long, String> eventsAt(String target, long last) throws IOException {
        String answer = onClient(target, "last=" + last + "\n" + step("eventsSince"));
        // A request that is still being retried when the address moves gets the new node's answer.
        if ((answer.startsWith("curl:") || answer.contains("node.lost")) && noticedByPoll == 0) {
            noticedByPoll = System.currentTimeMillis();
        }
        assertThat(answer).contains("\"status\":200").doesNotContain("events.missed");
        NavigableMap<Long, String> events = new TreeMap<>();
        for (String event : objectsOf(answer)) {
            long id = number(event, "\"id\":(\\d+)");
            cursor = Math.max(cursor, id);
            if (id % STEP == 0) {
                events.put(id, field(event, "type").replace("org.systole.", "") + " " + field(event, "object"));
            }
        }
        return events;
    }

    private static List<String> objectsOf(String answer) {
        return Pattern.compile("\\{[^{}]*\"id\":[^{}]*}")
                .matcher(answer)
                .results()
                .map(found -> found.group())
                .toList();
    }

    private static String field(String object, String name) {
        return object.replaceFirst("(?s).*\"" + name + "\":\"([^\"]*)\".*", "$1");
    }

    /** How long the cluster takes to move the address depends on the machine's load, and is not limited here. */
    private void assertNoticed(long cut) throws IOException {
        long moved = objectsOf(onClient(address, "last=0\n" + step("eventsSince"))).stream()
                .filter(event -> event.contains("management moved"))
                .mapToLong(event -> number(event, "\"at\":(\\d+)"))
                .max()
                .orElseThrow();
        long jmx = number(client.printed("jmx"), "noticed (\\d+)");
        System.out.printf(
                "After the power cut: Jolokia noticed in %d ms, the address moved in %d ms, JMX noticed in %d ms%n",
                noticedByPoll - cut, moved - cut, jmx - cut);
        assertThat(noticedByPoll - cut).isBetween(0L, 10_000L);
        assertThat(jmx).isBetween(cut, moved + AFTER_THE_MOVE.toMillis());
    }
}
