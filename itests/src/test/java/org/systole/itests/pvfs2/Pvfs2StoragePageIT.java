package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;
import org.systole.testbed.story.FileClient;
import org.systole.testbed.story.Workspace;

/** Adds two servers, and runs the commands of docs/how-to/pvfs2-storage.md. A client reads all its files after each. */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class Pvfs2StoragePageIT {
    private static final String FILE = "/etc/pvfs2/pvfs2-fs.conf";

    private final List<String> files = new ArrayList<>();
    private final byte[] content = new byte[500_000];
    private TestCluster cluster;
    private FileClient client;

    @Test
    void filesSurviveEveryProcedure() throws IOException, InterruptedException {
        new Random(1).nextBytes(content);
        ClusterSpec spec = ClusterSpec.empty(1)
                .withFencing(Fencing.POWER_SWITCH)
                .withDisks(6)
                .withInstalledPvfs2();
        try (TestCluster single = TestCluster.start("pvfs2-storage-page", spec)) {
            cluster = single;
            client = new FileClient(cluster.bed(), cluster.pvfs2(), List.of(address(0)), "pvfs2-fs");
            setUpTwoServers();
            addServer("virtual3", 2);
            addServer("virtual4", 3);
            for (String commands : Page.of("how-to/pvfs2-storage.md").commands()) {
                if (!commands.contains("pvfs2-fsck")) {
                    cluster.require("node1", commands);
                } else if (cluster.pvfs2().isReal()) {
                    checkObjects(commands);
                }
                assertFilesAreIntact();
            }
            assertThat(cluster.require("node1", "findmnt -no LABEL /san/0; lsattr -d /san/0/data/*/bstreams"))
                    .containsPattern("label5\\s+-*S");
            assertThat(cluster.require("node1", "dumpe2fs -h $(findfs LABEL=label0) | grep 'Block count'"))
                    .isEqualTo(cluster.require("node1", "dumpe2fs -h $(findfs LABEL=label1) | grep 'Block count'"));
            assertTheOldVolumeIsRetired();
            assertThat(cluster.fencings()).isEmpty();
        }
    }

    private void assertTheOldVolumeIsRetired() {
        cluster.require(
                "node1", "systole resource update pvfs2-virtual1-disk device=LABEL=label0 --yes; systole wait || true");
        assertThat(cluster.require("node1", "systole status || true"))
                .contains("the start of pvfs2-virtual1-server failed");
    }

    private String address(int server) {
        return cluster.bed().addresses().virtual(server);
    }

    /** The file system of the first disk is smaller than its device, so it can grow. */
    private void setUpTwoServers() throws IOException, InterruptedException {
        Path file = cluster.bed().inside("node1", FILE);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                Files.readString(Workspace.find().examples().resolve("pvfs2-fs.conf"))
                        .replace("192.168.77.", address(0).replaceFirst("[0-9]+$", ""))
                        .replaceAll("(?s)<ServerOptions>\\s*Server virtual[34].*?</ServerOptions>", "")
                        .replaceAll(".* virtual[34] .*\n", ""));
        cluster.require("node1", "disk=$(findfs LABEL=label0); e2fsck -f -p $disk && resize2fs $disk 80M");
        cluster.require(
                "node1",
                "systole pvfs2 setup " + FILE + " --create-storage virtual1=LABEL=label0 virtual2=LABEL=label1");
        assertFilesAreIntact();
    }

    private void addServer(String alias, int number) throws InterruptedException {
        String add = "systole pvfs2 add-server %s %s=LABEL=label%d --address %s"
                .formatted(FILE, alias, number, address(number));
        cluster.require("node1", add);
        assertThat(cluster.require("node1", add)).doesNotContain("Restarted", "new lines");

        assertFilesAreIntact();
        assertThat(cluster.require("node1", "find /srv/pvfs2/" + alias + " -path '*/bstreams/*' -type f -size +50k"))
                .as("the new server holds a part of the new file")
                .isNotBlank();
    }

    private void checkObjects(String commands) {
        String tab = "echo tcp://" + address(0) + ":3334/pvfs2-fs /mnt/pvfs2 pvfs2 defaults 0 0 > /var/tmp/tab\n"
                + "export PVFS2TAB_FILE=/var/tmp/tab\n";
        String fsck = cluster.pvfs2().require("pvfs2-fsck").toString();
        assertThat(cluster.require("node1", tab + commands.replace("pvfs2-fsck", fsck))
                        .lines())
                .isNotEmpty()
                .allMatch(line -> line.startsWith("#"));
    }

    private void assertFilesAreIntact() throws InterruptedException {
        assertThat(client.awaitWritable(TestCluster.LIMIT)).isTrue();
        files.add("file" + files.size());
        assertThat(client.write(files.getLast(), content).exit()).isZero();
        files.forEach(
                name -> assertThat(client.read(name).orElseThrow()).as(name).isEqualTo(content));
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run("node1", "systole status").text())
                                .doesNotContain("resource-", "shared-file", "storage-creation"));
    }
}
