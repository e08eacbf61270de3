package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/**
 * A node comes back to a cluster that has moved on: {@code mvn -pl itests -am verify -Dexcluded.groups=none
 * -Dit.test=LongAbsenceIT -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false}
 */
@Tag("cluster")
@Tag("soak")
class LongAbsenceIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @Test
    @Timeout(600)
    void itLearnsOfNewNodesTimesAndServicesAndCountsAgain() throws IOException {
        try (TestCluster cluster =
                TestCluster.start("absence", ClusterSpec.empty(3).withSpareMachines(2))) {
            Bed bed = cluster.bed();
            await().atMost(SOON)
                    .until(() -> bed.exec("node1", "systole", "timings", "deadtime=5s")
                                    .exit()
                            == 0);
            bed.powerCut("node3");
            await().atMost(SOON).until(() -> cluster.status().online("node1").equals(Set.of("node1", "node2")));
            cluster.require(
                    "node5",
                    "ip address add " + bed.addresses().node(3) + "/24 dev eth0"); // no node, and takes its address

            cluster.require("node4", "systole join " + cluster.require("node1", "systole invite --quiet"));
            bed.startNode("node4");
            await().atMost(SOON)
                    .until(() -> cluster.status().online("node4").equals(Set.of("node1", "node2", "node4")));
            cluster.require("node4", "systole timings deadtime=4s");
            IdleResources.load(cluster, 3);

            bed.powerCut("node5");
            bed.startNode("node3");
            await().atMost(SOON).untilAsserted(() -> {
                assertThat(cluster.status().online("node3")).hasSize(4);
                assertThat(IdleResources.started(cluster, "node3")).hasSize(3);
                assertThat(cluster.require("node3", "cat /var/lib/systole/ha.cf"))
                        .contains("node node4", "deadtime 4");
            });

            bed.powerCut("node1"); // three of four are a majority only with it
            await().atMost(SOON)
                    .until(() -> cluster.status().online("node3").equals(Set.of("node2", "node3", "node4")));
        }
    }
}
