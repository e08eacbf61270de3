package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.RolloutBundles;
import org.systole.testbed.Bed;

/** A node goes on with the directory that a node of an earlier version left; the kernel and the agent's marks judge. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ReleasedDirectoryIT {
    private static final String NODE = StoredDirectories.NODE;

    private Bed bed;
    private ReleasedNode node;

    @BeforeEach
    void createBed() {
        bed = StoredDirectories.createBed("released-directory");
        node = new ReleasedNode(bed);
    }

    @AfterEach
    void end() {
        if (bed != null) {
            bed.close();
        }
    }

    /** The later directories contain what this release stored, so the gate leaves it out. */
    @ParameterizedTest
    @Tag("extended")
    @EnumSource(names = "LOG_FORMAT_3")
    void theDirectoryOfLogFormat3IsOpenedWhole(Released release) throws Exception {
        aDirectoryThatWasLeftIsOpenedWhole(release);
    }

    @ParameterizedTest
    @Tag("extended")
    @EnumSource(names = "LOG_FORMAT_5")
    void aBackupOfLogFormat5IsRestored(Released release) throws IOException {
        aBackupIsRestoredOnAnEmptyMachine(release);
    }

    @ParameterizedTest
    @Tag("gate")
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LOG_FORMAT_3")
    void aDirectoryThatWasLeftIsOpenedWhole(Released release) throws Exception {
        StoredDirectories.restore(release, bed);
        Path snapshot = bed.inside(NODE, "/var/lib/systole/var/raft/snapshot");
        byte[] released = Files.readAllBytes(snapshot);

        bed.startNode(NODE);

        node.awaitRunning("a", "b", "cp");
        if (release.logFormat() < 6) {
            assertThat(Arrays.equals(Files.readAllBytes(snapshot), released))
                    .as("the old entries would be replayed again")
                    .isFalse();
        }
        assertThat(node.require("cibadmin", "-Q", "-o", "configuration"))
                .isEqualToIgnoringWhitespace(
                        Files.readString(ReleasedFiles.committed(release).configuration()));
        assertThat(node.require("crm_mon", "-1", "-r"))
                .containsPattern("\\ba\\b.*Started node1")
                .containsPattern("\\bb\\b.*Started node1")
                .containsPattern("\\boff\\b.*Stopped \\(disabled\\)")
                .doesNotContain("FAILED", "ORPHANED", "Failed ");
        if (release.logFormat() >= 3) {
            assertAdditionsOfLogFormat3();
        }
        if (release.logFormat() >= 4) {
            assertAdditionsOfLogFormat4();
        }
        if (release.logFormat() >= 5) {
            assertTheWorkerIsKnown();
            assertTheExportedFileIsApplied(release);
        }
        if (release.logFormat() >= 6) {
            assertThat(node.require("cibsecret", "get", "a", "password").strip())
                    .isEqualTo(StoredDirectories.SECRET);
        }

        node.require("crm_resource", "-r", "a", "-p", "title", "-v", "another");
        awaitLogged("<parameter name=\"title\" value=\"another\"/>");
        node.require("cibadmin", "-D", "-X", "<primitive id=\"b\"/>");
        node.require("crm_resource", "-r", "off", "--meta", "-p", "target-role", "-v", "Started");

        node.awaitRunning("a", "cp", "off");
    }

    private void assertAdditionsOfLogFormat3() {
        assertThat(node.require("systole", "user", "list")).containsPattern(StoredDirectories.USER + " +viewer");
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() ->
                        assertThat(loginStatus(StoredDirectories.PASSWORD)).isEqualTo("200"));
        assertThat(loginStatus("another password")).isEqualTo("401");
        assertThat(node.require("cibsecret", "get", "b", "title").strip()).isEqualTo(StoredDirectories.SECRET);
        assertThat(node.require("crm_ticket", "-t", StoredDirectories.TICKET, "-G", "granted"))
                .contains("true");
        assertThat(node.require("systole", "timings")).containsPattern("deadtime\\W+4\\D");
        assertThat(node.require("systole", "config", "history", "--all")).contains(StoredDirectories.REASON);
        assertThat(node.require("systole", "history", "audit", "--all")).contains("user add " + StoredDirectories.USER);
    }

    /** The cluster-wide plug-in runs its resource, and the version before it is still stored. */
    private void assertAdditionsOfLogFormat4() throws IOException {
        await().atMost(TestCluster.LONG_LIMIT).until(() -> Files.exists(bed.inside(NODE, "/var/tmp/rollout-running")));
        assertThat(bed.inside(NODE, "/var/tmp/activating-2.0.0")).exists();
        Files.deleteIfExists(bed.inside(NODE, "/var/tmp/activating-1.0.0"));
        node.require("systole", "plugin", "rollback", RolloutBundles.NAME);
        assertThat(bed.inside(NODE, "/var/tmp/activating-1.0.0")).exists();
    }

    private void assertTheWorkerIsKnown() {
        assertThat(node.require("crm_mon", "-1")).containsPattern("OFFLINE.*" + StoredDirectories.WORKER);
        assertThat(node.require("systole", "config", "export"))
                .contains("name: " + StoredDirectories.WORKER + ", type: remote");
    }

    /** The file describes the stored configuration, so it undoes a change and makes no other. */
    private void assertTheExportedFileIsApplied(Released release) throws IOException {
        Files.copy(ReleasedFiles.committed(release).exportedYaml(), bed.inside(NODE, "/var/tmp/cluster.yaml"));
        String before = node.require("cibadmin", "-Q", "-o", "configuration");
        node.require("crm_resource", "-r", "off", "--meta", "-p", "target-role", "-v", "Started");
        node.awaitRunning("a", "b", "cp", "off");

        node.require("systole", "apply", "-f", "/var/tmp/cluster.yaml", "--prune", "--yes");

        node.awaitRunning("a", "b", "cp");
        assertThat(node.require("cibadmin", "-Q", "-o", "configuration")).isEqualTo(before);
    }

    @ParameterizedTest
    @Tag("gate")
    @EnumSource(from = "LOG_FORMAT_6")
    void aBackupIsRestoredOnAnEmptyMachine(Released release) throws IOException {
        Files.copy(ReleasedFiles.committed(release).backup(), bed.inside(NODE, "/var/tmp/cluster.backup"));
        node.require("systole", "restore", "/var/tmp/cluster.backup");
        bed.startNode(NODE);
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(node.require("cibadmin", "-Q")).contains("maintenance-mode"));
        node.require("systole", "property", "set", "maintenance-mode=false");
        // The worker may have outlived the backup, and does not connect.
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(node.require("crm_mon", "-1"))
                        .containsPattern("until these workers have reported .*: " + StoredDirectories.WORKER));
        node.require("stonith_admin", "--confirm", StoredDirectories.WORKER);

        node.awaitRunning("a", "b", "cp");
        await().atMost(TestCluster.LONG_LIMIT).until(() -> Files.exists(bed.inside(NODE, "/var/tmp/rollout-running")));
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() ->
                        assertThat(loginStatus(StoredDirectories.PASSWORD)).isEqualTo("200"));
        assertThat(node.require("cibsecret", "get", "b", "title").strip()).isEqualTo(StoredDirectories.SECRET);
        assertTheWorkerIsKnown();
    }

    private String loginStatus(String password) {
        String login = StoredDirectories.USER + ":" + password;
        String url = "http://127.0.0.1:8778/jolokia/version";
        return bed.exec(NODE, "curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-u", login, url)
                .output();
    }

    private void awaitLogged(String text) {
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(LogText.of(bed, NODE).contains(text))
                        .as("%s is in the log", text)
                        .isTrue());
    }
}
