package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.cluster.ReleasedNode.LIMIT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.testbed.Bed;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Workspace;

/** Resources that a release has started, and the plug-ins of the releases, work with the built version. */
@Tag("cluster")
@Tag("extended")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ReleasedProgramsIT {
    private static final String NODE = StoredDirectories.NODE;
    private static final String OWN = StoredDirectories.ADDRESS;

    /** Takes every message and prints it. */
    private static final String MAIL_SERVER = """
            import socketserver
            class Session(socketserver.StreamRequestHandler):
                def handle(self):
                    self.wfile.write(b"220 mail\\r\\n")
                    data = False
                    for line in self.rfile:
                        print(line.decode().rstrip(), flush=True)
                        word = line.strip().upper()
                        if data and word != b".":
                            continue
                        answer = b"354 go on" if word == b"DATA" else b"221 bye" if word == b"QUIT" else b"250 ok"
                        data = word == b"DATA"
                        self.wfile.write(answer + b"\\r\\n")
            socketserver.ThreadingTCPServer(("127.0.0.1", 2525), Session).serve_forever()
            """;

    private static final String ALERT = """
            <alerts><alert id="mail" path="email"><instance_attributes id="mail-a">
            <nvpair id="mail-port" name="smtp_port" value="2525"/></instance_attributes>
            <recipient id="mail-r" value="ops@example.org"/></alert></alerts>
            """;

    private static final String FILE_SYSTEM = """
            <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="disk-a">
            <nvpair id="disk-d" name="device" value="/dev/disk/by-label/label0"/>
            <nvpair id="disk-m" name="directory" value="/san/0"/><nvpair id="disk-t" name="fstype" value="ext4"/>
            </instance_attributes></primitive>
            """;

    private static final String STRIP = """
            <primitive id="strip" class="stonith" type="fence_apc_snmp"><instance_attributes id="strip-a">
            <nvpair id="strip-ip" name="ip" value="%s"/><nvpair id="strip-h" name="pcmk_host_map" value="node1:1"/>
            <nvpair id="strip-c" name="community_file" value="/var/tmp/community"/></instance_attributes></primitive>
            """;

    private Bed bed;
    private ReleasedNode node;

    @BeforeEach
    void createBed() {
        bed = StoredDirectories.createBed("released-programs");
        node = new ReleasedNode(bed);
    }

    @AfterEach
    void end() {
        if (bed != null) {
            bed.close();
        }
    }

    /** What runs was started by the earlier version, which did not write down with what. */
    @Test
    void whatTheEarlierVersionStartedIsStoppedAsItWasStarted() {
        StoredDirectories.restore(Released.LOG_FORMAT_1, bed);
        Released.LOG_FORMAT_1.install(bed, NODE);
        bed.startNode(NODE);
        node.awaitRunning("a", "b", "cp");
        node.require("cibadmin", "-C", "-o", "resources", "-X", address("first", "10.99.0.51"));
        node.require("cibadmin", "-C", "-o", "resources", "-X", address("second", "10.99.0.52"));
        awaitAddresses(OWN, "10.99.0.51", "10.99.0.52");
        assertThat(LogText.of(bed, NODE)).contains("resource=\"second\"").doesNotContain("<definition ");
        bed.killJvm(NODE);
        Released.replace(bed, NODE);

        bed.startNode(NODE);
        // Until the log level has risen, the status is the old process's, and an edit replaces what ran.
        await().atMost(LIMIT).until(() -> LogText.of(bed, NODE).contains("<definition "));
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.require("crm_mon", "-1", "-r"))
                        .containsPattern("\\bfirst\\b.*Started node1")
                        .containsPattern("\\bsecond\\b.*Started node1"));
        node.require("crm_resource", "-r", "first", "-p", "ip", "-v", "10.99.0.53");
        node.require("cibadmin", "-D", "-X", "<primitive id=\"second\"/>");

        awaitAddresses(OWN, "10.99.0.53");
        node.awaitRunning("a", "b", "cp");
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(node.require("crm_mon", "-1", "-r")).doesNotContain("second", "FAILED", "Failed "));
    }

    /** They were built against the API of that version. */
    @ParameterizedTest
    @EnumSource
    void plugInsOfTheEarlierVersionWork(Released release) throws IOException {
        StoredDirectories.restore(release, bed);
        bed.adopt(PowerUnit.start(bed, Workspace.find()));
        release.plugIns(
                bed, NODE, List.of("agent-ipaddr.jar", "agent-filesystem.jar", "stonith-apc.jar", "notify-email.jar"));
        Path mails = bed.inside(NODE, "/var/tmp/mails");
        Files.writeString(bed.inside(NODE, "/var/tmp/smtp.py"), MAIL_SERVER);
        node.require("sh", "-c", "setsid /usr/bin/python3 /var/tmp/smtp.py > /var/tmp/mails 2>&1 < /dev/null &");
        Files.writeString(bed.inside(NODE, "/var/tmp/community"), PowerUnit.COMMUNITY);
        node.require("chmod", "600", "/var/tmp/community");

        bed.startNode(NODE);
        node.awaitRunning("a", "b", "cp");
        node.require("cibadmin", "-C", "-o", "alerts", "-X", ALERT);
        node.require("cibadmin", "-C", "-o", "resources", "-X", address("first", "10.99.0.51"));
        node.require("cibadmin", "-C", "-o", "resources", "-X", FILE_SYSTEM);
        node.require(
                "cibadmin",
                "-C",
                "-o",
                "resources",
                "-X",
                STRIP.formatted(bed.addresses().strip()));

        awaitAddresses(OWN, "10.99.0.51");
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(node.require("cat", "/proc/mounts")).contains(" /san/0 ext4"));
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(node.require("crm_mon", "-1", "-r")).containsPattern("\\bstrip\\b.*Started node1"));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(mails).content().contains("Subject: [systole]"));
        assertThat(node.require("stonith_admin", "--list", NODE)).contains("strip");
        assertThat(Files.readString(bed.nodeProcess(NODE).orElseThrow().console()))
                .containsPattern("org.systole.agent-ipaddr \\S+ from deploy/agent-ipaddr.jar")
                .doesNotContain("\tat ");
    }

    private static String address(String id, String ip) {
        return "<primitive id='" + id + "' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='"
                + id + "-a'><nvpair id='" + id + "-ip' name='ip' value='" + ip
                + "'/></instance_attributes></primitive>";
    }

    private void awaitAddresses(String... expected) {
        await().atMost(LIMIT).untilAsserted(() -> {
            Set<String> found = new TreeSet<>();
            node.require("ip", "-o", "-4", "address", "show", "dev", "eth0")
                    .lines()
                    .forEach(line -> found.add(line.replaceFirst(".* inet ([0-9.]+).*", "$1")));
            assertThat(found).as(() -> node.require("crm_mon", "-1", "-r")).containsExactlyInAnyOrder(expected);
        });
    }
}
