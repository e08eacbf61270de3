package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.bench.WriteLoad;
import org.systole.testbed.story.FileClient;
import org.systole.testbed.story.Workspace;

/** The cluster's copy of fs.conf keeps the file system usable on nodes that lack the current version. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class Pvfs2StoredFileIT {
    private static final String FILE = "/etc/pvfs2/pvfs2-fs.conf";

    private TestCluster cluster;
    private FileClient client;

    @Test
    void aSpareThatMissedAChangeAndRestoredNodesGetTheFile() throws IOException, InterruptedException {
        ClusterSpec spec =
                ClusterSpec.empty(3).withFencing(Fencing.POWER_SWITCH).withDisks(4);
        try (TestCluster started = TestCluster.start("pvfs2-stored-file", spec.withInstalledPvfs2())) {
            cluster = started;
            setUp();
            try (WriteLoad load = new WriteLoad(client, "file")) {
                awaitMoreFiles(load);
                failsOverToASpareThatMissedAChange();
                awaitMoreFiles(load);
                restoresAllNodesFromTheBackupAlone();
                awaitMoreFiles(load);
                assertThat(load.damaged()).isEmpty();
                System.out.println(load.acknowledged() + " acknowledged files are intact");
            }
        }
    }

    private void setUp() throws IOException {
        String address = cluster.bed().addresses().virtual(0);
        client = new FileClient(cluster.bed(), cluster.pvfs2(), List.of(address), "pvfs2-fs");
        Path file = cluster.bed().inside("node1", FILE);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                Files.readString(Workspace.find().examples().resolve("pvfs2-fs.conf"))
                        .replace("192.168.77.", address.replaceFirst("[0-9]+$", "")));
        cluster.require(
                "node1",
                "systole pvfs2 setup " + FILE + " --create-storage --spares 1 --domain-size 3"
                        + " virtual1=LABEL=label0 virtual2=LABEL=label1 virtual3=LABEL=label2 virtual4=LABEL=label3");
    }

    private void failsOverToASpareThatMissedAChange() {
        cluster.stopSoftware("node3");
        cluster.require("node1", "echo '# changed' >> " + FILE + "; systole pvfs2 apply " + FILE);
        assertThat(cluster.require("node3", "cat " + FILE)).doesNotContain("# changed");
        cluster.startSoftware("node3");
        cluster.awaitSettled();

        cluster.cutPower("node2");

        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.run("node3", "pgrep -f 'pvfs2-serve[r] '").exit() == 0);
        cluster.restorePower("node2");
        cluster.startSoftware("node2");
        awaitHealthy();
    }

    private void restoresAllNodesFromTheBackupAlone() throws IOException {
        cluster.require("node1", "systole backup /var/tmp/saved");
        byte[] saved = Files.readAllBytes(cluster.bed().inside("node1", "/var/tmp/saved"));
        cluster.require("node1", "systole drain --all");
        await().atMost(TestCluster.LIMIT).until(() -> cluster.members().stream().noneMatch(cluster.stack()::isRunning));
        cluster.onEachNode(node -> {
            Files.write(cluster.bed().inside(node, "/var/tmp/saved"), saved);
            cluster.require(
                    node, "find /var/lib/systole /etc/pvfs2 -mindepth 1 -delete; systole restore /var/tmp/saved");
        });
        cluster.onEachNode(cluster::startSoftware);
        cluster.awaitSettled();

        cluster.require("node2", "systole property set maintenance-mode=false");

        awaitHealthy();
        assertThat(cluster.require("node3", "systole file show " + FILE)).contains("# changed");
    }

    private void awaitHealthy() {
        await().atMost(TestCluster.LONG_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run("node1", "systole status").text())
                                .contains("HEALTHY"));
    }

    /** Each file is written by a new client, which refuses servers with different versions. */
    private static void awaitMoreFiles(WriteLoad load) {
        int before = load.acknowledged();
        await().atMost(TestCluster.LIMIT).until(() -> load.acknowledged() > before + 3);
    }
}
