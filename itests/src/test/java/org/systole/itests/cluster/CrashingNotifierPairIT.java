package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.DemoBundle;

/** A notifier halts the coordinator of two nodes, which then stays off. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class CrashingNotifierPairIT {
    @Test
    void theSurvivorSuspendsTheAlertAndServes(@TempDir Path work) throws IOException {
        Path jar = DemoBundle.build(work, "FaultyPlugins");
        ClusterSpec spec = ClusterSpec.of(Layout.PAIR).prepare((bed, node) -> {
            Path deploy = Files.createDirectories(bed.inside(node, "/var/lib/systole/deploy"));
            Files.copy(jar, deploy.resolve("faulty.jar"));
            Files.createFile(bed.inside(node, "/var/tmp/fault.deliver.HALT"));
        });
        try (TestCluster cluster = TestCluster.start("crashing-notifier-pair", spec)) {
            String victim = cluster.status().awaitCoordinator();
            String survivor = victim.equals("node1") ? "node2" : "node1";
            cluster.run(survivor, "cibadmin -C -o alerts -X '<alert id=\"pager\" path=\"faulty\"/>'");
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(
                                    cluster.run(survivor, "systole status").text())
                            .contains("the process of " + victim + " ended"));
            // Otherwise its process is restarted, and can rejoin before it is fenced.
            cluster.cutPower(victim);
            await().atMost(TestCluster.LIMIT).until(() -> cluster.fencings().contains(victim));
            cluster.cutPower(victim);

            cluster.awaitService(survivor);
            await().atMost(TestCluster.LIMIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> assertThat(cluster.run(survivor, "crm_attribute -G -n plugin-crashes")
                                    .text())
                            .contains("deliver,pager,demo.faultyplugins"));
            assertThat(cluster.run(survivor, "systole notify test").text())
                    .contains("suspended, because the process of " + victim + " ended");
            assertThat(cluster.bed().inside(survivor, "/var/tmp/entered")).doesNotExist();
        }
    }
}
