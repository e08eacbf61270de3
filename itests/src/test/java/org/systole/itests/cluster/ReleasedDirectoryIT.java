package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.systole.itests.cluster.ClusterUnderTest.SOON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.platform.RolloutBundles;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.Workspace;

/** A node goes on with the directory that a node of an earlier version left; the kernel and the agent's marks judge. */
@Tag("cluster")
@Tag("gate")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ReleasedDirectoryIT {
    private static final String NODE = StoredDirectories.NODE;
    private static final String OWN = StoredDirectories.ADDRESS;

    /** Takes every message and prints it. */
    private static final String MAIL_SERVER =
            """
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

    private static final String ALERT =
            """
            <alerts><alert id="mail" path="email"><instance_attributes id="mail-a">
            <nvpair id="mail-port" name="smtp_port" value="2525"/></instance_attributes>
            <recipient id="mail-r" value="ops@example.org"/></alert></alerts>
            """;

    private static final String FILE_SYSTEM =
            """
            <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="disk-a">
            <nvpair id="disk-d" name="device" value="/dev/disk/by-label/label0"/>
            <nvpair id="disk-m" name="directory" value="/san/0"/><nvpair id="disk-t" name="fstype" value="ext4"/>
            </instance_attributes></primitive>
            """;

    private static final String STRIP =
            """
            <primitive id="strip" class="stonith" type="fence_apc_snmp"><instance_attributes id="strip-a">
            <nvpair id="strip-ip" name="ip" value="%s"/><nvpair id="strip-h" name="pcmk_host_map" value="node1:1"/>
            <nvpair id="strip-c" name="community_file" value="/var/tmp/community"/></instance_attributes></primitive>
            """;

    private static StoredDirectories stored;

    private Bed bed;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void haveTheReleasesWriteTheirDirectories(@TempDir Path store) throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        stored = StoredDirectories.write(store);
    }

    @BeforeEach
    void createBed() {
        bed = StoredDirectories.createBed("released-directory");
    }

    @AfterEach
    void end() {
        if (bed != null) {
            bed.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDirectoryThatWasLeftIsOpenedWhole(Released release) throws Exception {
        stored.restore(release, bed);
        bed.startNode(NODE);

        awaitMarks("a", "b", "cp");
        assertThat(ask("cibadmin", "-Q", "-o", "configuration"))
                .isEqualToIgnoringWhitespace(stored.configuration(release));
        assertThat(ask("crm_mon", "-1", "-r"))
                .containsPattern("\\ba\\b.*Started node1")
                .containsPattern("\\bb\\b.*Started node1")
                .containsPattern("\\boff\\b.*Stopped \\(disabled\\)")
                .doesNotContain("FAILED", "ORPHANED", "Failed ");
        if (release.compareTo(Released.LOG_FORMAT_3) >= 0) {
            assertAdditionsOfLogFormat3();
        }
        if (release.compareTo(Released.LOG_FORMAT_4) >= 0) {
            assertAdditionsOfLogFormat4();
        }

        ask("crm_resource", "-r", "a", "-p", "title", "-v", "another");
        awaitLogged("<parameter name=\"title\" value=\"another\"/>");
        ask("cibadmin", "-D", "-X", "<primitive id=\"b\"/>");
        ask("crm_resource", "-r", "off", "--meta", "-p", "target-role", "-v", "Started");

        awaitMarks("a", "cp", "off");
    }

    private void assertAdditionsOfLogFormat3() {
        assertThat(ask("systole", "user", "list")).containsPattern(StoredDirectories.USER + " +viewer");
        await().atMost(SOON).untilAsserted(() -> assertThat(loginStatus(StoredDirectories.PASSWORD))
                .isEqualTo("200"));
        assertThat(loginStatus("another password")).isEqualTo("401");
        assertThat(ask("cibsecret", "get", "b", "title").strip()).isEqualTo(StoredDirectories.SECRET);
        assertThat(ask("crm_ticket", "-t", StoredDirectories.TICKET, "-G", "granted"))
                .contains("true");
        assertThat(ask("systole", "timings")).containsPattern("deadtime\\W+4\\D");
        assertThat(ask("systole", "config", "history", "--all")).contains(StoredDirectories.REASON);
        assertThat(ask("systole", "history", "audit", "--all")).contains("user add " + StoredDirectories.USER);
    }

    /** The cluster-wide plug-in runs its resource, and the version before it is still stored. */
    private void assertAdditionsOfLogFormat4() throws IOException {
        await().atMost(SOON).until(() -> Files.exists(bed.inside(NODE, "/var/tmp/rollout-running")));
        assertThat(bed.inside(NODE, "/var/tmp/activating-2.0.0")).exists();
        Files.deleteIfExists(bed.inside(NODE, "/var/tmp/activating-1.0.0"));
        ask("systole", "plugin", "rollback", RolloutBundles.NAME);
        assertThat(bed.inside(NODE, "/var/tmp/activating-1.0.0")).exists();
    }

    private String loginStatus(String password) {
        String login = StoredDirectories.USER + ":" + password;
        String url = "http://127.0.0.1:8778/jolokia/version";
        return bed.exec(NODE, "curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-u", login, url)
                .output();
    }

    /** What runs was started by the earlier version, which did not write down with what. */
    @Test
    void whatTheEarlierVersionStartedIsStoppedAsItWasStarted() {
        stored.restore(Released.LOG_FORMAT_1, bed);
        Released.LOG_FORMAT_1.install(bed, NODE);
        bed.startNode(NODE);
        awaitMarks("a", "b", "cp");
        ask("cibadmin", "-C", "-o", "resources", "-X", address("first", "10.99.0.51"));
        ask("cibadmin", "-C", "-o", "resources", "-X", address("second", "10.99.0.52"));
        awaitAddresses(OWN, "10.99.0.51", "10.99.0.52");
        assertThat(LogText.of(bed, NODE)).contains("resource=\"second\"").doesNotContain("<definition ");
        bed.killJvm(NODE);
        Released.replace(bed, NODE);

        bed.startNode(NODE);
        // Until the log level has risen, the status is the old process's, and an edit replaces what ran.
        await().atMost(SOON).until(() -> LogText.of(bed, NODE).contains("<definition "));
        await().atMost(SOON).untilAsserted(() -> assertThat(ask("crm_mon", "-1", "-r"))
                .containsPattern("\\bfirst\\b.*Started node1")
                .containsPattern("\\bsecond\\b.*Started node1"));
        ask("crm_resource", "-r", "first", "-p", "ip", "-v", "10.99.0.53");
        ask("cibadmin", "-D", "-X", "<primitive id=\"second\"/>");

        awaitAddresses(OWN, "10.99.0.53");
        awaitMarks("a", "b", "cp");
        await().atMost(SOON).untilAsserted(() -> assertThat(ask("crm_mon", "-1", "-r"))
                .doesNotContain("second", "FAILED", "Failed "));
    }

    /** They were built against the API of that version. */
    @ParameterizedTest
    @EnumSource
    void plugInsOfTheEarlierVersionWork(Released release) throws IOException {
        stored.restore(release, bed);
        bed.adopt(PowerUnit.start(bed, Workspace.find()));
        release.plugIns(
                bed, NODE, List.of("agent-ipaddr.jar", "agent-filesystem.jar", "stonith-apc.jar", "notify-email.jar"));
        Path mails = bed.inside(NODE, "/var/tmp/mails");
        Files.writeString(bed.inside(NODE, "/var/tmp/smtp.py"), MAIL_SERVER);
        ask("sh", "-c", "setsid /usr/bin/python3 /var/tmp/smtp.py > /var/tmp/mails 2>&1 < /dev/null &");
        Files.writeString(bed.inside(NODE, "/var/tmp/community"), PowerUnit.COMMUNITY);
        ask("chmod", "600", "/var/tmp/community");

        bed.startNode(NODE);
        awaitMarks("a", "b", "cp");
        ask("cibadmin", "-C", "-o", "alerts", "-X", ALERT);
        ask("cibadmin", "-C", "-o", "resources", "-X", address("first", "10.99.0.51"));
        ask("cibadmin", "-C", "-o", "resources", "-X", FILE_SYSTEM);
        ask(
                "cibadmin",
                "-C",
                "-o",
                "resources",
                "-X",
                STRIP.formatted(bed.addresses().strip()));

        awaitAddresses(OWN, "10.99.0.51");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(ask("cat", "/proc/mounts")).contains(" /san/0 ext4"));
        await().atMost(SOON).untilAsserted(() -> assertThat(ask("crm_mon", "-1", "-r"))
                .containsPattern("\\bstrip\\b.*Started node1"));
        await().atMost(SOON).untilAsserted(() -> assertThat(mails).content().contains("Subject: [systole]"));
        assertThat(ask("stonith_admin", "--list", NODE)).contains("strip");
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
        await().atMost(SOON).untilAsserted(() -> {
            Set<String> found = new TreeSet<>();
            ask("ip", "-o", "-4", "address", "show", "dev", "eth0")
                    .lines()
                    .forEach(line -> found.add(line.replaceFirst(".* inet ([0-9.]+).*", "$1")));
            assertThat(found).as(() -> ask("crm_mon", "-1", "-r")).containsExactlyInAnyOrder(expected);
        });
    }

    /** What the agent of the left resources has running: a mark for each. */
    private void awaitMarks(String... resources) {
        List<String> marks = Arrays.stream(resources).map(r -> NODE + "-" + r).toList();
        await().atMost(SOON).untilAsserted(() -> assertThat(
                        bed.exec(NODE, "ls", "/run/systole-notify").output().lines())
                .as(() -> bed.exec(NODE, "crm_mon", "-1", "-r").text())
                .containsExactlyInAnyOrderElementsOf(marks));
    }

    private void awaitLogged(String text) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(LogText.of(bed, NODE).contains(text))
                        .as("%s is in the log", text)
                        .isTrue());
    }

    private String ask(String... words) {
        Programs.Ended ended = bed.exec(NODE, words);
        assertThat(ended.exit())
                .as("%s: %s", String.join(" ", words), ended.text())
                .isZero();
        return ended.output();
    }
}
