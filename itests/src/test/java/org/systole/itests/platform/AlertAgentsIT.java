package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the alerts of a Pacemaker site, which run Pacemaker's sample agents as Debian installs them. */
@Tag("slow")
class AlertAgentsIT {
    private static final Path SAMPLES = Path.of("/usr/share/pacemaker/alerts");
    private static final Duration RETRY_AFTER = Duration.ofSeconds(18);
    private static final String RESOURCE = """
            <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
              <instance_attributes id="web-p"><nvpair id="web-s" name="state" value="%s"/></instance_attributes>
              <operations><op id="web-m" name="monitor" interval="1s" timeout="60s"/></operations>
            </primitive>""";
    private static final String ALERTS = """
            <alerts>
              <alert id="file" path="SAMPLES/alert_file.sh.sample">
                <meta_attributes id="file-m"><nvpair id="file-f" name="timestamp-format" value="year %Y"/></meta_attributes>
                <select>
                  <select_nodes/><select_resources/>
                  <select_attributes><attribute id="file-a" name="load"/></select_attributes>
                </select>
                <recipient id="file-r" value="OUT/alerts.log"/>
              </alert>
              <alert id="snmp" path="SAMPLES/alert_snmp.sh.sample">
                <meta_attributes id="snmp-m">
                  <nvpair id="snmp-f" name="timestamp-format" value="%Y-%m-%d,%H:%M:%S.%01N"/>
                </meta_attributes>
                <instance_attributes id="snmp-p">
                  <nvpair id="snmp-c" name="trap_community" value="of-this-test"/>
                  <nvpair id="snmp-d" name="MIBDIRS" value="OUT/mibs:/usr/share/snmp/mibs"/>
                  <nvpair id="snmp-s" name="SNMP_PERSISTENT_DIR" value="OUT"/>
                </instance_attributes>
                <recipient id="snmp-r" value="127.0.0.1:STATION"/>
              </alert>
              <alert id="smtp" path="SAMPLES/alert_smtp.sh.sample">
                <instance_attributes id="smtp-p"><nvpair id="smtp-s" name="PATH" value="OUT:/usr/bin:/bin"/></instance_attributes>
                <select><select_nodes/></select>
                <recipient id="smtp-r" value="operators@localhost"/>
              </alert>
              <alert id="variables" path="OUT/record"><recipient id="variables-r" value="OUT/variables"/></alert>
              <alert id="late" path="OUT/late"/>
              <alert id="hook" path="/usr/lib/systole/webhook">
                <meta_attributes id="hook-m"><nvpair id="hook-k" name="kinds" value="resource.failed"/></meta_attributes>
                <recipient id="hook-r" value="http://127.0.0.1:HOOK/"/>
              </alert>
            </alerts>""";
    private static final String RECORD = "echo $CRM_alert_kind $CRM_alert_task $CRM_alert_interval $CRM_alert_rc"
            + " $CRM_alert_target_rc $CRM_alert_status $CRM_alert_desc >> \"$CRM_alert_recipient\"";

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final List<Long> posts = new CopyOnWriteArrayList<>();

    @TempDir
    Path work;

    @TempDir
    Path out;

    @Test
    void sampleAgentsReceivePacemakersEvents() throws Exception {
        assumeTrue(Files.isExecutable(SAMPLES.resolve("alert_file.sh.sample")), "needs the package pacemaker-common");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/snmptrap")), "needs the package snmp");
        Files.setPosixFilePermissions(out, PosixFilePermissions.fromString("rwxrwxrwx"));
        install("record", RECORD);
        install("sendmail", "cat >> " + out.resolve("mail"));
        installMibs();
        NodeUnderTest node = new NodeUnderTest(work);
        HttpServer hook = busyReceiver();
        try (DatagramSocket station = new DatagramSocket(0, loopback)) {
            int jolokia =
                    configure(node, station.getLocalPort(), hook.getAddress().getPort());
            node.start();

            awaitLine("alerts.log", "year [0-9]{4}.*n1.*member.*");
            awaitLine("mail", "To: operators@localhost");
            awaitLine("mail", "Subject: .*n1.*member.*");
            awaitLine("alerts.log", ".*start.*web.*n1.*ok.*");
            awaitLine("variables", "resource start 0 0 0 0 ok");
            Files.delete(work.resolve("web.state"));
            awaitLine("variables", "resource monitor 1000 7 0 0 not running");
            awaitLine("alerts.log", ".*monitor.*web.*not running.*");
            awaitTrap(station, "of-this-test", "not running");
            changesAnAttribute(node);
            reportsAMissingProgram(node);
            assertThat(jolokiaVersion(node, jolokia)).contains("\"jmx\"").doesNotContain("\"proxy\"");

            await().atMost(NodeUnderTest.SOON).until(() -> posts.size() >= 2);
            assertThat(Duration.ofNanos(posts.get(1) - posts.get(0))).isGreaterThanOrEqualTo(RETRY_AFTER);
            restartRepeatsNoOperation(node);
        } finally {
            hook.stop(0);
            node.kill();
        }
    }

    private int configure(NodeUnderTest node, int station, int hook) throws IOException {
        node.configuration(RESOURCE.formatted(work.resolve("web.state")));
        String alerts = ALERTS.replace("SAMPLES", SAMPLES.toString())
                .replace("STATION", String.valueOf(station))
                .replace("HOOK", String.valueOf(hook))
                .replace("OUT", out.toString());
        Path cib = node.base().resolve("cib.xml");
        Files.writeString(cib, Files.readString(cib).replace("<constraints/>", "<constraints/>" + alerts));
        try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
            Files.writeString(
                    node.base().resolve("management.conf"),
                    "jolokia.port=" + free.getLocalPort() + "\njmx.port=0\nconsole.port=0\nmetrics.port=0\n");
            return free.getLocalPort();
        }
    }

    /** Asks for a pause that is longer than all ordinary retries together. */
    private HttpServer busyReceiver() throws IOException {
        HttpServer hook = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
        hook.createContext("/", exchange -> {
            posts.add(System.nanoTime());
            exchange.getResponseHeaders().set("Retry-After", String.valueOf(RETRY_AFTER.toSeconds()));
            exchange.sendResponseHeaders(posts.size() == 1 ? 429 : 200, -1);
            exchange.close();
        });
        hook.start();
        return hook;
    }

    private void install(String name, String script) throws IOException {
        Path program = Files.writeString(out.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** The SNMP sample needs two names from the IETF's MIBs, which Debian does not ship. */
    private void installMibs() throws IOException {
        Path mibs = Files.createDirectory(out.resolve("mibs"));
        Files.writeString(mibs.resolve("SNMPv2-SMI.txt"), """
                SNMPv2-SMI DEFINITIONS ::= BEGIN
                enterprises OBJECT IDENTIFIER ::= { iso 3 6 1 4 1 }
                END
                """);
        Files.writeString(mibs.resolve("HOST-RESOURCES-MIB.txt"), """
                HOST-RESOURCES-MIB DEFINITIONS ::= BEGIN
                hrSystemDate OBJECT-TYPE SYNTAX OCTET STRING MAX-ACCESS read-only STATUS current DESCRIPTION ""
                    ::= { iso 3 6 1 2 1 25 1 2 }
                END
                """);
    }

    private List<String> lines(String file) throws IOException {
        return Files.exists(out.resolve(file)) ? Files.readAllLines(out.resolve(file)) : List.of();
    }

    private void awaitLine(String file, String pattern) {
        await().atMost(NodeUnderTest.SOON)
                .untilAsserted(() -> assertThat(lines(file)).anyMatch(line -> line.matches(pattern), pattern));
    }

    private static void awaitTrap(DatagramSocket station, String community, String text) throws IOException {
        station.setSoTimeout((int) NodeUnderTest.SOON.toMillis());
        String trap;
        do {
            DatagramPacket packet = new DatagramPacket(new byte[4000], 4000);
            station.receive(packet);
            trap = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.ISO_8859_1);
        } while (!trap.contains(text));
        assertThat(trap).contains(community, "web", "monitor");
    }

    private void changesAnAttribute(NodeUnderTest node) throws Exception {
        for (String name : List.of("unselected", "load")) {
            NodeUnderTest.Ended set = node.ask("attrd_updater", "-N", "n1", "-n", name, "-U", "42");
            assertThat(set.code()).as(set.text()).isZero();
        }
        awaitLine("alerts.log", ".*load.*n1.*42.*");
        assertThat(lines("alerts.log")).noneMatch(line -> line.contains("unselected"));
        assertThat(lines("variables")).noneMatch(line -> line.startsWith("attribute"));
    }

    private void reportsAMissingProgram(NodeUnderTest node) throws IOException {
        await().atMost(NodeUnderTest.SOON)
                .untilAsserted(() -> assertThat(faults(node))
                        .singleElement()
                        .asString()
                        .contains("alert late on n1: " + out.resolve("late")));
        install("late", "exit 0");
        await().pollInterval(Duration.ofSeconds(2))
                .atMost(NodeUnderTest.SOON)
                .until(() -> faults(node).isEmpty());
    }

    private static List<String> faults(NodeUnderTest node) throws IOException, InterruptedException {
        return node.ask("crm_verify", "-L")
                .text()
                .lines()
                .filter(line -> line.contains("[alert-cannot-run]"))
                .toList();
    }

    private static String jolokiaVersion(NodeUnderTest node, int port) throws IOException, InterruptedException {
        String login = "admin:"
                + Files.readString(node.base().resolve("var/admin.password")).strip();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/jolokia/version"))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .timeout(NodeUnderTest.SOON)
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** A node that starts again applies its log once more. */
    private void restartRepeatsNoOperation(NodeUnderTest node) throws Exception {
        await().atMost(NodeUnderTest.SOON).until(() -> count("resource start") == 2);
        node.terminate();
        assertThat(count("resource stop")).as("the recovery and the shutdown").isEqualTo(2);

        node.start();

        await().atMost(NodeUnderTest.SOON).until(() -> count("resource start") >= 3);
        node.terminate();
        assertThat(count("resource start")).isEqualTo(3);
        assertThat(count("resource monitor 1000 7")).isEqualTo(1);
    }

    private long count(String prefix) throws IOException {
        return lines("variables").stream().filter(l -> l.startsWith(prefix)).count();
    }
}
