package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.cib.FoundingExamples;
import org.systole.itests.fixture.RelayedFenceDevice;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/**
 * The two example configurations, by the steps of docs/how-to/pvfs2-heartbeat.md. The test changes their addresses and
 * disks. Every other change is a command that Systole printed.
 */
@Tag("cluster")
@Timeout(value = 12, unit = TimeUnit.MINUTES)
class HeartbeatExamplesIT {
    @Test
    void theExampleOf2006FencesWithItsPluginAndNotifies() throws Exception {
        try (ImportedCluster cluster = new ImportedCluster("example-2006", FoundingExamples.of2006())) {
            Bed bed = cluster.bed();
            HeartbeatSite site = cluster.site();
            RelayedFenceDevice device = bed.adopt(new RelayedFenceDevice(bed, bed::powerCut, bed::boot));
            cluster.start();

            failOver(cluster, "node2", 1);

            assertThat(device.commands("node2")).containsExactly("off", "on");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(site.logged("/var/log/alarms"))
                            .singleElement()
                            .asString()
                            .startsWith("--fs-name "
                                    + site.example().values("fsname").get(0) + " --ce node2 --type PVFS2_HA")
                            .contains("server1 starting", "on failover compute element node5"));
            assertThat(site.logged("/var/log/syslog"))
                    .anyMatch(line -> line.matches(".*PVFS2: server1 starting .* on its normal compute element node2"))
                    .anyMatch(line -> line.matches(".*PVFS2: server1 starting .* on failover compute element node5.*"));
            failBack(cluster, "node2", 1);
            assertThat(site.run("node1", "SYSTOLE_STONITH_PLUGINS=/nowhere crm_verify -x /var/lib/systole/cib.xml"))
                    .contains("[fence-plugin-missing]");
        }
    }

    @Test
    void theExampleOf2008FencesWithIpmiAlsoTheSpare() throws Exception {
        assumeTrue(Files.isExecutable(IpmiControllers.SIMULATOR), "openipmi is not installed");
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ipmitool")), "ipmitool is not installed");
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/fence_ipmilan")), "fence-agents is not installed");
        try (ImportedCluster cluster = new ImportedCluster("example-2008", FoundingExamples.of2008())) {
            Bed bed = cluster.bed();
            HeartbeatExample example = cluster.site().example();
            bed.adopt(new IpmiControllers(bed))
                    .start(
                            example.values("userid").get(0),
                            example.values("passwd").get(0));
            cluster.start();

            failOver(cluster, "node3", 2);
            cluster.restart("node3");
            bed.pause("node5");
            cluster.awaitServer(2, "node3");

            cluster.assertFilesAreIntact();
            assertThat(bed.powerEvents())
                    .filteredOn(event -> !event.on())
                    .extracting(event -> event.node())
                    .containsExactly("node3", "node5");
            assertThat(cluster.doublings()).isEmpty();
        }
    }

    /** A frozen node keeps its address and its mount, so the failover is safe only if the fencing really works. */
    private static void failOver(ImportedCluster cluster, String node, int server) throws InterruptedException {
        cluster.writeFiles("before");
        cluster.bed().pause(node);
        cluster.awaitServer(server, "node5");
        cluster.writeFiles("after");
        cluster.assertFilesAreIntact();
        assertThat(cluster.doublings()).isEmpty();
    }

    private static void failBack(ImportedCluster cluster, String node, int server) {
        cluster.restart(node);
        cluster.awaitServer(server, "node5");

        cluster.rebalance();

        cluster.awaitServer(server, node);
        cluster.assertFilesAreIntact();
        assertThat(cluster.doublings()).isEmpty();
    }
}
