package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** Four workers share a chassis. The service runs on one of them, and node1 is its partner. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ChassisIT {
    private static final String VOTER = "node6";
    private static final List<String> CHASSIS = List.of("node2", "node3", "node4", "node5");

    @Test
    void aChassisFailsOverWithoutAnOperatorOnceItsDeviceReportsItAsOff() throws Exception {
        TestCluster cluster = TestCluster.start("chassis", ClusterSpec.of(new Layout(1, 5, false)));
        try (cluster) {
            cluster.awaitService("node2");
            cluster.awaitSettled();

            // To the voter, outlets that still read as on look like a failed switch.
            CHASSIS.forEach(cluster::cutPower);
            String status = await().atMost(TestCluster.LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                            () -> cluster.run(VOTER, "systole status").text(),
                            text -> text.contains("the fencing of node[2-5] is suspended"));
            assertThat(status).doesNotContain("DOING  fence", "DOING  start");
            for (String worker : CHASSIS) {
                assertThat(cluster.device().commands(worker)).isEmpty();
            }

            CHASSIS.forEach(cluster.device()::markOff);
            cluster.awaitService("node1");
            assertThat(cluster.device().commands("node2")).startsWith("off");
            assertThat(cluster.device().commands("node1")).isEmpty();
        }
        assertThat(cluster.ranTwice()).isFalse();
    }
}
