package org.systole.itests.nfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.PowerEvent;
import org.systole.testkit.PrivateSystemd;

/** Debian's NFS-Ganesha, set up as in docs/how-to/nfs.md, under a libnfs client that writes through each failover. */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class GaneshaFailoverIT {
    /** Enough for every size that the client writes. */
    private static final int FILES_PER_PHASE = 30;

    @BeforeEach
    void needsTheServerAndTheClient() {
        assumeTrue(PrivateSystemd.isInstalled(), "systemd is not installed");
        assumeTrue(Files.exists(Path.of("/etc/ganesha/vfs.conf")), "nfs-ganesha-vfs is not installed");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/nfs-cat")), "libnfs-utils is not installed");
    }

    @Test
    void everyAcknowledgedFileSurvivesPowerCutsAndAMove() throws IOException {
        try (GaneshaCluster cluster = new GaneshaCluster();
                NfsClient client = new NfsClient(cluster.bed(), cluster.address(), "/export")) {
            cluster.setUp();

            cutPower(cluster, client, "first");
            cutPower(cluster, client, "second");
            move(cluster, client);

            List<String> acknowledged = client.acknowledged();
            for (String round : List.of("first", "second", "move")) {
                assertThat(acknowledged).anyMatch(file -> file.matches("\\w+ " + round + "-.*-1200000"));
            }
            assertThat(client.read(acknowledged)).containsExactlyElementsOf(acknowledged);
            assertThat(cluster.watcher().doublings()).isEmpty();
            assertThat(cluster.bed().powerEvents())
                    .filteredOn(PowerEvent::on)
                    .as("one reset for each power cut")
                    .hasSize(2);
        }
    }

    private static void cutPower(GaneshaCluster cluster, NfsClient client, String round) throws IOException {
        String failed = server(cluster);
        String unflushed = "/srv/data/export/unflushed-" + round;
        client.startWriting(round);
        client.awaitMoreFiles(FILES_PER_PHASE);
        cluster.run(failed, "echo cached > " + unflushed);

        cluster.bed().powerCutDiscardingCache(failed);

        client.awaitMoreFiles(FILES_PER_PHASE);
        client.stopWriting();
        assertThat(server(cluster)).isNotEqualTo(failed);
        assertThat(cluster.run(server(cluster), "cat " + unflushed + " || true"))
                .as("the cut discards what was not synced")
                .doesNotContain("cached");
        await("the power strip switches " + failed + " on")
                .atMost(TestCluster.LIMIT)
                .until(() -> cluster.bed().pid1(failed).isPresent());
        cluster.startSoftware(failed);
        cluster.awaitHealthy();
    }

    private static void move(GaneshaCluster cluster, NfsClient client) throws IOException {
        String target = server(cluster).equals("node1") ? "node2" : "node1";
        client.startWriting("move");
        client.awaitMoreFiles(FILES_PER_PHASE);

        cluster.run("node1", "systole move storage " + target);

        client.awaitMoreFiles(FILES_PER_PHASE);
        client.stopWriting();
        assertThat(server(cluster)).isEqualTo(target);
        cluster.awaitHealthy();
    }

    private static String server(GaneshaCluster cluster) {
        String node = cluster.watcher().holder(cluster.address()).orElseThrow();
        assertThat(cluster.watcher().holder(GaneshaCluster.DISK)).contains(node);
        return node;
    }
}
