package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** A PVFS2 file system as one service: its verdict, its outages, its drill and {@code --safe}. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class Pvfs2ServiceIT {
    private static final String FILE = "/etc/pvfs2/pvfs2-fs.conf";
    private static final String CLIENT = "/usr/local/sbin/pvfs2-touch";

    private TestCluster cluster;

    @Test
    void theFileSystemIsJudgedByItsClients() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(3)
                .withFencing(Fencing.POWER_SWITCH)
                .withDisks(4)
                .withSettings("deadtime 10")
                .withInstalledPvfs2();
        try (TestCluster started = TestCluster.start("pvfs2-service", spec)) {
            cluster = started;
            setUp();
            oneBrokenClientIsNoOutage();
            aFaultThatOnlyClientsSeeIsAnOutageAndRestartsNothing();
            aDrillEndsWithTheCheck();
            safePermitsAMoveButNoStop();
            assertThat(cluster.fencings()).isEmpty();
        }
    }

    private String systole(String arguments) {
        return cluster.require("node3", "systole " + arguments);
    }

    private String awaitStatus(String text) {
        return await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> cluster.run("node3", "systole status").text(), found -> found.contains(text));
    }

    private void setUp() throws IOException {
        Path file = cluster.bed().inside("node1", FILE);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                Files.readString(Workspace.find().examples().resolve("pvfs2-fs.conf"))
                        .replace(
                                "192.168.77.",
                                cluster.bed().addresses().virtual(0).replaceFirst("[0-9]+$", "")));
        String setup =
                Page.of("getting-started/pvfs2-setup.md").commands().get(0).strip();
        cluster.require("node1", setup + " --nodes node[1-2]");
        assertThat(awaitStatus("HEALTHY")).containsPattern("pvfs2-fs +running");
        systole("resource update pvfs2-fs-check op monitor interval=2s timeout=12s on-fail=ignore");
        assertThat(cluster.run("node1", "systole verify").text()).doesNotContain("pvfs2-fs-check", "service-missing");
    }

    private void oneBrokenClientIsNoOutage() {
        cluster.require("node1", "mount --bind /bin/false " + CLIENT);
        assertThat(awaitStatus("pvfs2-fs fails its check on node1")).doesNotContain("service-down");
        assertThat(systole("availability pvfs2-fs")).containsPattern("pvfs2-fs +running +100.000%");
    }

    /** Cuts each node off from a server on the other one, which no server's monitor notices. */
    private void route(String action) {
        String command = "ip route " + action + " unreachable ";
        cluster.require("node1", command + cluster.bed().addresses().virtual(1));
        cluster.require("node2", command + cluster.bed().addresses().virtual(0));
    }

    private void aFaultThatOnlyClientsSeeIsAnOutageAndRestartsNothing() {
        cluster.require("node1", "umount --lazy " + CLIENT);
        awaitStatus("HEALTHY");
        route("add");
        assertThat(awaitStatus("service-down:pvfs2-fs")).containsPattern("pvfs2-fs +DOWN");

        route("del");
        awaitStatus("HEALTHY");
        assertThat(systole("availability"))
                .containsPattern("pvfs2-fs +running +[0-9.]+% +1 ")
                .containsPattern("(?s)(pvfs2-virtual[1-4] +running +100.000%.*){4}");
    }

    private void aDrillEndsWithTheCheck() {
        String drill = systole("drill pvfs2-virtual1 --yes");
        assertThat(drill).containsPattern("(?s)(pvfs2-fs has passed its check after an outage of.*){2}");
        assertThat(systole("availability pvfs2-fs")).containsPattern("pvfs2-fs +running +\\S+ +1( +\\S+ s){2} +2 ");
    }

    private void safePermitsAMoveButNoStop() {
        Programs.Ended refused = cluster.run("node3", "systole resource disable pvfs2-virtual1 --safe");
        assertThat(refused.errors()).contains("pvfs2-fs is down without its part pvfs2-virtual1-server");

        systole("standby node2 --safe --wait");
        systole("online node2 --wait");
        awaitStatus("HEALTHY");

        systole("resource disable pvfs2-virtual1 --wait");
        awaitStatus("service-down:pvfs2-fs");
        systole("resource enable pvfs2-virtual1 --wait");
        awaitStatus("HEALTHY");
        System.out.println(systole("availability pvfs2-fs"));
    }
}
