package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;
import org.systole.testbed.bench.WriteLoad;
import org.systole.testbed.story.FileClient;
import org.systole.testbed.story.Workspace;

/** A server from {@code systole pvfs2 setup} under a writing client, with a disk that fills up or returns errors. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class Pvfs2StorageFaultsIT {
    private static final String FILE = "/etc/pvfs2/pvfs2-fs.conf";
    private static final String SETUP = "systole pvfs2 setup " + FILE + " --create-storage virtual1=LABEL=label0";
    private static final String SERVER = "pvfs2-virtual1-server";
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private TestCluster cluster;
    private FileClient client;

    /** The example's file with its first server only. */
    private TestCluster start(String name) throws IOException {
        cluster = TestCluster.start(
                name,
                ClusterSpec.empty(2)
                        .withFencing(Fencing.POWER_SWITCH)
                        .withSettings("deadtime 10")
                        .withDisks(1)
                        .withInstalledPvfs2());
        String address = cluster.bed().addresses().virtual(0);
        client = new FileClient(cluster.bed(), cluster.pvfs2(), List.of(address), "pvfs2-fs");
        Path file = cluster.bed().inside("node1", FILE);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                Files.readString(Workspace.find().examples().resolve("pvfs2-fs.conf"))
                        .replaceAll("<ServerOptions>\\s+Server virtual[234][^<]*</ServerOptions>", "")
                        .replaceAll(".*virtual[234].*\n", "")
                        .replace("192.168.77.101", address));
        return cluster;
    }

    private String status() {
        return cluster.run("node1", "systole status").text();
    }

    private void awaitStatus(String... texts) {
        await().atMost(TestCluster.LONG_LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(status()).contains(texts));
    }

    private void setUp() throws InterruptedException {
        cluster.require("node1", SETUP + "; systole acknowledge two-node");
        assertThat(client.awaitWritable(TestCluster.LIMIT)).isTrue();
    }

    @Test
    @SuppressWarnings("try") // the writer must end before the reserve is lowered
    void aServerIsPausedBeforeItsDiskIsFull() throws IOException, InterruptedException {
        try (TestCluster _ = start("pvfs2-full-disk")) {
            setUp();
            cluster.require("node1", "fallocate -l 30M /san/0/filler");
            try (WriteLoad load = new WriteLoad(client, "file")) {
                awaitStatus("the server is paused");
                cluster.require("node1", "systole resource move pvfs2-virtual1 node2 --wait");
                awaitStatus("degraded on node2: the server is paused");

                load.close();
                Matcher release = Pattern.compile("systole resource meta \\S+ pvfs2-reserve-mib=[0-9]+")
                        .matcher(status());
                assertThat(release.find()).isTrue();
                cluster.require("node1", release.group());
                awaitStatus("the reserve is lowered");
                cluster.require("node2", "rm /san/0/filler");
                cluster.require(
                        "node1",
                        "systole resource meta " + SERVER + " pvfs2-reserve-mib=; systole resource clear"
                                + " pvfs2-virtual1");
                awaitStatus("HEALTHY");

                assertThat(load.damaged()).isEmpty();
                assertThat(load.acknowledged()).isGreaterThan(20);
            }
            assertThat(cluster.require("node1", "systole history")).doesNotContain("FAILED");
            assertThat(cluster.fencings()).isEmpty();
        }
    }

    private void returnErrors(String onOrOff) {
        String device = cluster.bed().disks().get("label0").replace("7:", "/dev/loop");
        Programs.require(List.of(Workspace.find().tools().resolve("disk-errors").toString(), device, onOrOff));
    }

    @Test
    void ioErrorsAreAProblemUntilTheyAreAcknowledged() throws IOException, InterruptedException {
        String problem = "data-at-risk:" + SERVER;
        try (TestCluster _ = start("pvfs2-io-errors")) {
            setUp();
            try (WriteLoad load = new WriteLoad(client, "file")) {
                await().atMost(TestCluster.LIMIT).until(() -> load.acknowledged() > 6);
                returnErrors("on");
                await().pollDelay(OUTAGE).atMost(TestCluster.LIMIT).until(() -> true); // the length of the fault
            } finally {
                returnErrors("off");
            }
            awaitStatus(problem);

            cluster.require("node1", "systole resource cleanup");
            cluster.members().forEach(cluster::stopSoftware);
            cluster.members().forEach(cluster::startSoftware);
            awaitStatus(problem, "(1 problem)");

            cluster.require("node1", "systole acknowledge " + problem);
            awaitStatus("HEALTHY");
            assertThat(cluster.fencings()).isEmpty();
        }
    }

    /** The server of PVFS2_LMDB_HOME, or else the stand-in with a symbol of that library. */
    private Path serverWithLmdb() throws IOException {
        String home = System.getenv().getOrDefault("PVFS2_LMDB_HOME", "");
        Path program = Files.copy(
                home.isEmpty() ? Workspace.find().tools().resolve("pvfs2-server") : Path.of(home, "sbin/pvfs2-server"),
                cluster.bed().inside("node2", "/var/pvfs2-server"),
                StandardCopyOption.COPY_ATTRIBUTES);
        return home.isEmpty() ? Files.writeString(program, "# mdb_env_open\n", StandardOpenOption.APPEND) : program;
    }

    @Test
    void setupRefusesLmdbOnAnyNodeUnlessItIsAccepted() throws IOException {
        try (TestCluster _ = start("pvfs2-lmdb")) {
            assertThat(serverWithLmdb()).isExecutable();
            cluster.require("node2", "mount --bind /var/pvfs2-server /usr/local/sbin/pvfs2-server");

            Programs.Ended refused = cluster.run("node1", SETUP);

            assertThat(refused.exit()).isNotZero();
            assertThat(refused.errors()).contains("Nothing was changed", "node2", "LMDB");
            assertThat(status()).doesNotContain("pvfs2-virtual1");
            cluster.require("node1", "systole resource defaults pvfs2-accept-lmdb=true");
            cluster.require("node1", SETUP);
        }
    }
}
