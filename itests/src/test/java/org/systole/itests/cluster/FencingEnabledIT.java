package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.story.PowerUnit;
import org.systole.testbed.story.StoryCluster;

/**
 * A leftover {@code stonith-enabled=false} that does not apply never lets a service start without a fencing. The node
 * is cut off under {@code no-quorum-policy=freeze}, so it keeps its address, mount and daemon until it loses power.
 */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class FencingEnabledIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void theNewNameBesideTheOldOne() throws IOException {
        aCutOffNodeIsFencedFirst(
                "both-names",
                "name=\"stonith-enabled\" value=\"true\"/>",
                "name=\"stonith-enabled\" value=\"false\"/><nvpair id=\"new\" name=\"fencing-enabled\" value=\"true\"/>");
    }

    @Test
    void anExpiredDateRule() throws IOException {
        aCutOffNodeIsFencedFirst("expired-rule", "<crm_config>", """
                <crm_config><cluster_property_set id="window"><rule id="window-rule" score="0">
                  <date_expression id="window-date" operation="in_range" start="2020-01-01" end="2020-01-02"/>
                </rule><nvpair id="window-off" name="stonith-enabled" value="false"/></cluster_property_set>""");
    }

    private static void aCutOffNodeIsFencedFirst(String name, String text, String replacement) throws IOException {
        try (TestCluster prepared = TestCluster.prepare(name, ClusterSpec.ofExample(5))) {
            StoryCluster cluster = prepared.example();
            Bed bed = cluster.bed();
            for (String node : bed.nodes()) {
                Path cib = bed.inside(node, "/var/lib/systole/cib.xml");
                assertThat(cib).content().contains(text, "value=\"freeze\"");
                Files.writeString(cib, Files.readString(cib).replace(text, replacement));
            }
            prepared.startNodes();
            await().atMost(LIMIT).until(() -> cluster.served().size() == cluster.groups());
            String victim = await().atMost(LIMIT)
                    .until(() -> cluster.serving(0), Optional::isPresent)
                    .orElseThrow();
            List<ProcessHandle> processes = bed.processesOf(victim);

            bed.detachPort(victim);

            await().atMost(LIMIT)
                    .until(() -> !cluster.doublings().isEmpty()
                            || cluster.serving(0).filter(n -> !n.equals(victim)).isPresent());
            assertThat(cluster.doublings()).isEmpty();
            assertThat(processes).isNotEmpty().noneMatch(ProcessHandle::isAlive);
            assertThat(cluster.power().journal())
                    .extracting(PowerUnit.Entry::text)
                    .contains("off " + victim.substring("node".length()));
        }
    }
}
