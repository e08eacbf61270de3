package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.DemoBundle;
import org.systole.testbed.Programs;

/** A notifier is deployed on one node, which is not the coordinator. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MissingNotifierIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String ALERT =
            "<alert id='site' path='file'><recipient id='r' value='/var/tmp/events'/></alert>";

    @TempDir
    private Path work;

    private TestCluster cluster;

    @Test
    void theNodeThatHasItDeliversTestsAndRealEvents() throws IOException {
        Path jar = DemoBundle.build(work, "FileNotifier");
        try (TestCluster started = TestCluster.start("missing-notifier", ClusterSpec.empty(3))) {
            cluster = started;
            cluster.configure("alerts", ALERT);
            Matcher dc = Pattern.compile("Current DC: (\\w+)")
                    .matcher(cluster.status().text("node1"));
            assertThat(dc.find()).isTrue();
            String coordinator = dc.group(1);
            List<String> others = cluster.bed().nodes().stream()
                    .filter(node -> !node.equals(coordinator))
                    .toList();
            String owner = others.get(0);
            String third = others.get(1);

            Programs.Ended refused = cluster.bed().exec(SOON, third, "systole", "notify", "test");
            assertThat(refused.text()).contains("not delivered by " + coordinator, "no notifier 'file'");
            assertThat(refused.exit()).isEqualTo(1);

            Files.copy(jar, cluster.bed().inside(owner, "/var/lib/systole/deploy/file.jar"));
            await().atMost(SOON)
                    .until(() -> cluster.console(owner).stream().anyMatch(line -> line.contains("file is available")));
            for (String node : cluster.bed().nodes()) {
                assertThat(cluster.require(node, "systole notify test")).contains("delivered by " + owner);
            }
            assertThat(events(owner))
                    .filteredOn(line -> line.startsWith("test."))
                    .hasSize(3);

            IdleResources.load(cluster, 1);
            arrives(owner, "r0 runs on");
            cluster.bed().powerCut(third);
            arrives(owner, third + " is ");
            assertThat(cluster.status().text(owner)).contains("Current DC: " + coordinator);
            assertThat(events(owner)).map(line -> line.split(" ", 2)[0]).doesNotHaveDuplicates();
        }
    }

    private List<String> events(String node) throws IOException {
        return Files.readAllLines(cluster.bed().inside(node, "/var/tmp/events"));
    }

    private void arrives(String node, String text) {
        await().atMost(SOON).untilAsserted(() -> assertThat(events(node)).anyMatch(line -> line.contains(text)));
    }
}
