package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.PlugInBuilder;
import org.systole.testbed.story.Workspace;

/** Follows the manual: node1 is the voter, node2 joins as a worker, and node3 boots from a read-only image of it. */
@Tag("cluster")
@Timeout(600)
class WorkerImageIT {
    private static final String BASE = "/var/lib/systole";
    private static final String IMAGE = "/var/tmp/image";

    private TestCluster cluster;

    @Test
    void aWorkerBootsFromTheImageAndItsBackupRestoresTheVoter(@TempDir Path directory) throws Exception {
        try (TestCluster started =
                TestCluster.start("worker-image", ClusterSpec.empty(1).withSpareMachines(2))) {
            cluster = started;
            // A backup, and the other administration below, needs the cluster key.
            cluster.require(
                    "node2",
                    "systole join --worker --cluster-key " + cluster.require("node1", "systole invite --quiet"));
            cluster.startSoftware("node2");
            bootFromImage();
            awaitOutput("node3", "systole status", "online 3/3");

            runPlugin(directory);
            fillRunDirectory();
            changeTimings();
            restoreVoter();
        }
    }

    private void bootFromImage() throws IOException {
        cluster.require("node3", "mkdir -p %1$s/var %1$s/run %2$s".formatted(IMAGE, BASE));
        for (String file : List.of("ha.cf", "authkeys")) {
            copy("node2", BASE + "/" + file, "node3", IMAGE + "/" + file);
        }
        List<String> mounts = Files.readAllLines(Workspace.find().root().resolve("docs/how-to/workers.md")).stream()
                .filter(line -> line.startsWith("mount "))
                .toList();
        assertThat(mounts).hasSize(2);
        cluster.require(
                "node3",
                "mount --bind %1$s %2$s; mount -o remount,bind,ro %2$s; ".formatted(IMAGE, BASE)
                        + String.join("; ", mounts));
        assertThat(cluster.run("node3", "touch " + BASE + "/file").text()).contains("Read-only file system");
        cluster.require("node1", "systole worker add node3 --new");
        cluster.startSoftware("node3");
    }

    private void runPlugin(Path directory) throws Exception {
        Files.copy(new PlugInBuilder(directory).flag(), cluster.bed().inside("node3", "/var/tmp/flag.jar"));
        cluster.require("node3", "systole plugin install /var/tmp/flag.jar");
        cluster.require(
                "node3",
                "systole batch <<END\nresource create flag ocf:demo:Flag\n"
                        + "constraint location flag prefers node3 resource-discovery=exclusive\nEND");
        awaitOutput("node3", "ls /run", "flag");
        assertThat(cluster.run("node3", "systole status").text()).doesNotContain("warning settings", "warning plugin");
    }

    private void fillRunDirectory() {
        cluster.run("node3", "cat /dev/zero > " + BASE + "/run/filler");
        awaitOutput("node1", "systole status", "the disk of " + BASE + "/run is full");
        cluster.require("node3", "rm " + BASE + "/run/filler");
    }

    private void changeTimings() throws IOException {
        cluster.require("node1", "systole timings keepalive=1500ms deadtime=9s");
        awaitOutput("node1", "systole status", "into the boot image: keepalive 1500ms, deadtime 9");
        awaitOutput("node2", "cat " + BASE + "/ha.cf", "deadtime 9");
        copy("node2", BASE + "/ha.cf", "node3", IMAGE + "/ha.cf");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.run("node3", "systole status").text())
                                .contains("online 3/3")
                                .doesNotContain("warning settings"));
    }

    private void restoreVoter() throws IOException {
        assertThat(cluster.run("node3", "systole backup /var/tmp/backup").text())
                .contains("Saved")
                .doesNotContain("voters line");
        cluster.bed().killJvm("node1");
        copy("node3", "/var/tmp/backup", "node1", "/var/tmp/backup");
        cluster.require("node1", "rm -rf " + BASE + "/*; systole restore /var/tmp/backup");
        cluster.startSoftware("node1");
        awaitOutput("node1", "cibadmin -Q -o resources", "type=\"Flag\"");
    }

    private void copy(String from, String source, String to, String target) throws IOException {
        Files.write(
                cluster.bed().inside(to, target),
                Files.readAllBytes(cluster.bed().inside(from, source)));
        cluster.require(to, "chmod 600 " + target);
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(text));
    }
}
