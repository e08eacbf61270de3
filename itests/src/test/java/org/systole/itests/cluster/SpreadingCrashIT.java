package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.DemoBundle;

/** A site's agent halts the JVM in a call that all nodes make at once, or on a worker. */
@Tag("cluster")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class SpreadingCrashIT {
    private static final String JAR = "/var/lib/systole/deploy/faulty.jar";
    private static final String CREATE = "cibadmin -C -o resources -X '<primitive id=\"site\" class=\"ocf\""
            + " provider=\"demo\" type=\"Faulty\"><operations><op id=\"m\" name=\"monitor\" interval=\"2s\"/>"
            + "</operations></primitive>'";

    @TempDir
    private Path work;

    private TestCluster start(ClusterSpec spec, List<String> nodes) throws IOException {
        Path jar = DemoBundle.build(work, "FaultyPlugins");
        return TestCluster.start("spreading-crash", spec.prepare((bed, node) -> {
            if (nodes.contains(node)) {
                Files.createDirectories(bed.inside(node, JAR).getParent());
                Files.copy(jar, bed.inside(node, JAR));
            }
        }));
    }

    private static void haltIn(TestCluster cluster, String call) {
        cluster.onEachNode(node -> cluster.require(node, "touch /var/tmp/fault." + call + ".HALT"));
    }

    private static List<String> victims(TestCluster cluster) {
        return cluster.members().stream()
                .filter(node -> Files.exists(cluster.bed().inside(node, "/var/tmp/entered")))
                .toList();
    }

    /** The victim stays off, so that no second attempt is due. */
    private static void assertOnlyOneVictim(TestCluster cluster) {
        String victim = await().atMost(TestCluster.LIMIT)
                .until(() -> victims(cluster), nodes -> !nodes.isEmpty())
                .get(0);
        String other = victim.equals("node1") ? "node2" : "node1";
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() ->
                        assertThat(cluster.run(other, "systole status").text()).contains("is suspended on all nodes"));
        cluster.cutPower(victim);
        cluster.awaitService("(?!" + victim + ").*");
        assertThat(victims(cluster)).containsExactly(victim);
        assertThat(cluster.ranTwice()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate-all", "probe"})
    void aCallOnAllNodesEndsOnlyOne(String call) throws IOException {
        try (TestCluster cluster = start(ClusterSpec.ofNodes(3), List.of("node1", "node2", "node3"))) {
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> cluster.onEachNode(
                            node -> assertThat(cluster.run(node, "crm_resource --list-agents ocf:demo")
                                            .text())
                                    .contains("Faulty")));
            cluster.awaitSettled();
            haltIn(cluster, call);

            cluster.run("node3", CREATE);

            assertOnlyOneVictim(cluster);
        }
    }

    @Test
    void aCrashOnAWorkerDoesNotReachTheOther() throws IOException {
        try (TestCluster cluster = start(ClusterSpec.of(Layout.TWO_WORKERS), List.of("node1", "node2"))) {
            cluster.require("node3", CREATE);
            await().atMost(TestCluster.LIMIT)
                    .until(() -> cluster.status().text("node3").matches("(?s).*Faulty\\):\\s+Started.*"));

            haltIn(cluster, "monitor");

            assertOnlyOneVictim(cluster);
        }
    }
}
