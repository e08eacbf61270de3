package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** The worker node2 keeps serving while the voter loses its Raft log. The kernel's tables show what runs. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SurvivingWorkersIT {
    private static final String VOTER = "node3";
    private static final String BASE = "/var/lib/systole";
    /** Longer than a cluster takes to probe and start the service. */
    private static final Duration PAST_A_START = Duration.ofSeconds(10);

    private TestCluster cluster;

    @BeforeEach
    void start(TestInfo test) throws IOException {
        cluster = TestCluster.start(
                "surviving-" + test.getTestMethod().orElseThrow().getName(), ClusterSpec.of(new Layout(1, 2, false)));
        cluster.awaitService("node2");
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    @Test
    void aRestoredClusterWaitsForAWorkerOutsideTheOldScope() {
        cluster.require(VOTER, "cibadmin -D -X '<rsc_location id=\"service-on-node2\"/>'");
        cluster.awaitService("node1");
        cluster.require(VOTER, "systole backup /var/tmp/backup");
        cluster.require(VOTER, "systole constraint location service prefers node2=5000 resource-discovery=exclusive");
        cluster.awaitService("node2");
        cluster.device().setReachable(false);
        loseVoter();
        cluster.bed().detachPort("node2");

        cluster.require(VOTER, "systole restore /var/tmp/backup");
        cluster.startSoftware(VOTER);
        awaitOutput(VOTER, "systole status", "may be older than their resources: node2");
        cluster.require(VOTER, "systole property set maintenance-mode=false --yes");
        assertStaysMountedOnlyOn("node2");

        cluster.bed().plug("node2");
        cluster.awaitService("node1");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aRestoredClusterAdoptsTheServiceOfAWorkerWithTheWorkersKey() throws IOException {
        String daemon = cluster.require("node2", "cat /run/daemon.pid");
        Files.writeString(
                cluster.bed().inside("node2", BASE + "/authkeys"), cluster.require(VOTER, "systole worker key"));
        cluster.require(VOTER, "systole backup /var/tmp/backup");
        loseVoter();

        cluster.require(VOTER, "systole restore /var/tmp/backup");
        cluster.startSoftware(VOTER);
        awaitOutput(VOTER, "crm_resource --locate -r daemon", "running on: node2");
        assertThat(cluster.require("node2", "cat /run/daemon.pid")).isEqualTo(daemon);
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aRestoredClusterWaitsForADiskThatAWorkerUsesUnderAnotherId() {
        cluster.require(VOTER, "cibadmin -D -X '<rsc_location id=\"service-on-node2\"/>'");
        cluster.awaitService("node1");
        cluster.require(VOTER, """
                systole backup /var/tmp/backup
                device=$(crm_resource -r disk -g device)
                systole resource disable service
                crm_resource --wait
                systole resource delete service
                systole resource create data ocf:heartbeat:Filesystem device=$device directory=/san/0 fstype=ext4 --disabled
                systole constraint location data prefers node2=100 resource-discovery=exclusive
                systole resource enable data
                crm_resource --wait""");

        loseVoter();
        cluster.require(VOTER, "systole restore /var/tmp/backup");
        cluster.startSoftware(VOTER);
        awaitOutput(VOTER, "systole status", "node2 may be running data");
        cluster.require(VOTER, "systole property set maintenance-mode=false --yes");
        awaitOutput(VOTER, "crm_resource --locate -r address", "running on: node1");
        assertStaysMountedOnlyOn("node2");

        cluster.require("node2", "umount /san/0");
        cluster.awaitService("node1");
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void rebuiltVotersWaitForAnAddedWorkerAndAdoptItsService() {
        String daemon = cluster.require("node2", "cat /run/daemon.pid");
        cluster.require(VOTER, """
                for section in resources constraints; do cibadmin -Q -o $section > /var/tmp/$section.xml; done
                cp %s/ha.cf /var/tmp""".formatted(BASE));
        cluster.device().setReachable(false);
        loseVoter();
        String newKey = "cd %s; umask 077; printf 'auth 1\\n1 sha1 %s\\n' > authkeys".formatted(BASE, "5a".repeat(20));
        cluster.require(VOTER, "cp /var/tmp/ha.cf " + BASE + "; " + newKey);
        cluster.startSoftware(VOTER);
        awaitOutput(VOTER, "systole worker add 'node[1-2]'", "2 workers may join");
        cluster.require(VOTER, "cibadmin -R -o resources -x /var/tmp/resources.xml --force");
        cluster.require(VOTER, "cibadmin -R -o constraints -x /var/tmp/constraints.xml");

        cluster.require("node1", newKey);
        awaitOutput(VOTER, "crm_resource --locate -r node1", "is running on");
        assertStaysMountedOnlyOn("node2");

        cluster.require("node2", newKey);
        awaitOutput(VOTER, "crm_resource --locate -r daemon", "running on: node2");
        assertThat(cluster.require("node2", "cat /run/daemon.pid")).isEqualTo(daemon);
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aWorkerThatRestartsWithoutVotersStopsItsResourcesWhenItShutsDown() {
        cluster.cutPower(VOTER);
        cluster.bed().killJvm("node2");
        awaitOutput("node2", "systole status", "may still be running: address, daemon, disk");

        cluster.stopSoftware("node2");

        assertThat(isMounted("node2")).isFalse();
        assertThat(cluster.require("node2", "ip -o address"))
                .doesNotContain(cluster.bed().addresses().virtual(0));
    }

    /** The machine returns with an empty directory. */
    private void loseVoter() {
        cluster.stopSoftware(VOTER);
        cluster.require(VOTER, "find " + BASE + " -mindepth 1 -delete");
    }

    private void assertStaysMountedOnlyOn(String node) {
        await().during(PAST_A_START)
                .atMost(PAST_A_START.multipliedBy(3))
                .untilAsserted(() -> assertThat(List.of("node1", "node2"))
                        .filteredOn(this::isMounted)
                        .containsExactly(node));
    }

    private boolean isMounted(String node) {
        return cluster.run(node, "findmnt /san/0").exit() == 0;
    }

    private void awaitOutput(String node, String command, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text().replaceAll("\\s+", " "))
                                .contains(text));
    }
}
