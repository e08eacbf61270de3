package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.TestCluster;

/** Three nodes are configured, and one of them is never started. */
@Tag("cluster")
@Tag("extended")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class NeverJoinedNodeIT {
    @Test
    void aNewClusterHasAllFeaturesAndRemovesTheNode() throws IOException {
        try (TestCluster cluster =
                TestCluster.prepare("never-joined", MarkerResources.withAgent(ClusterSpec.empty(3)))) {
            List.of("node1", "node2").forEach(cluster::startSoftware);
            await().atMost(TestCluster.LONG_LIMIT)
                    .untilAsserted(() ->
                            assertThat(cluster.status().online("node1")).containsExactlyInAnyOrder("node1", "node2"));
            cluster.require("node1", "systole fence confirm node3 --is-off");
            MarkerResources lamps = new MarkerResources(cluster, "node1");
            lamps.create("web", "red");
            lamps.move("web", "node2");

            cluster.require("node1", "echo blue | systole secret set web color");
            assertThat(cluster.require("node2", "cibsecret get web color").strip())
                    .isEqualTo("blue");
            cluster.require("node1", "systole plugin list");
            cluster.require("node1", "systole availability");
            cluster.require("node1", "systole remove node3");

            assertThat(cluster.require("node1", "cibadmin -Q -o nodes"))
                    .contains("node2")
                    .doesNotContain("node3");
        }
    }
}
