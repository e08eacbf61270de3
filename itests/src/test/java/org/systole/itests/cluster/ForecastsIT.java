package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Compares previews with what then happens. The state files of Debian's Dummy agent show where a service runs. */
@Tag("cluster")
class ForecastsIT {
    private static final Path AGENTS = Path.of("/usr/lib/ocf/resource.d/pacemaker");
    private static final int UNSAFE = 107;

    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void previewsComeTrue() throws IOException {
        assumeTrue(
                Files.isExecutable(AGENTS.resolve("ping")),
                "skipped: " + AGENTS + " has no ping; apt-get install pacemaker-resource-agents");
        try (TestCluster cluster = TestCluster.start("forecasts", ClusterSpec.empty(3))) {
            disablingThePingCloneStopsWhatNeedsIt(cluster);
            aStandbyWithoutCapacityLeavesAServiceStopped(cluster);
            aRestartOutlivesItsCallersNode(cluster);
            theLossOfASecondNodeStopsEverything(cluster);
        }
    }

    private static String service(String id) {
        return "resource create %1$s ocf:pacemaker:Dummy state=/run/%1$s.state".formatted(id);
    }

    private static void batch(TestCluster cluster, String... lines) {
        cluster.require("node1", "systole batch --yes <<'END' && systole wait\n" + String.join("\n", lines) + "\nEND");
    }

    private static boolean runs(TestCluster cluster, String node, String id) {
        return cluster.run(node, "test -e /run/" + id + ".state").exit() == 0;
    }

    private static List<String> nodesOf(TestCluster cluster, String id) {
        return cluster.members().stream()
                .filter(node -> runs(cluster, node, id))
                .toList();
    }

    private static void disablingThePingCloneStopsWhatNeedsIt(TestCluster cluster) {
        batch(
                cluster,
                "resource create ping ocf:pacemaker:ping host_list=127.0.0.1 attempts=1 dampen=0 clone",
                service("routed"),
                "constraint location routed rule score=-INFINITY not_defined pingd or pingd lt 1");
        await().atMost(TestCluster.LIMIT)
                .until(() -> !nodesOf(cluster, "routed").isEmpty());

        Programs.Ended safe = cluster.run("node2", "systole resource disable ping-clone --safe");

        assertThat(safe.exit()).as(safe.text()).isEqualTo(UNSAFE);
        assertThat(safe.text()).contains("routed");
        assertThat(nodesOf(cluster, "routed")).hasSize(1);
        assertThat(cluster.require("node2", "systole resource disable ping-clone --dry-run"))
                .containsPattern("routed: node\\d -> stopped");
        cluster.require("node2", "systole resource disable ping-clone --yes && systole wait");
        await().atMost(TestCluster.LIMIT).until(() -> nodesOf(cluster, "routed").isEmpty());
        batch(cluster, "resource delete routed", "resource delete ping-clone");
    }

    private static void aStandbyWithoutCapacityLeavesAServiceStopped(TestCluster cluster) {
        batch(cluster, "resource defaults resource-stickiness=100", service("a"), service("b"), service("c"));
        cluster.members().forEach(node -> cluster.require(node, "crm_attribute -N " + node + " -z -n cpu -v 1"));
        List.of("a", "b", "c").forEach(id -> cluster.require("node1", "crm_resource -r " + id + " -z -p cpu -v 1"));
        batch(cluster, "property set placement-strategy=utilization");
        String node = nodesOf(cluster, "a").getFirst();

        assertThat(cluster.require("node2", "systole standby " + node + " --dry-run"))
                .contains("a: " + node + " -> stopped")
                .doesNotContain("start a");
        cluster.require("node2", "systole standby " + node + " --yes && systole wait");

        assertThat(nodesOf(cluster, "a")).isEmpty();
        cluster.require("node2", "systole online " + node);
        batch(cluster, "resource delete a --force", "resource delete b --force", "resource delete c --force");
    }

    /** The agent's delay keeps the stop in progress until the caller's node is off. */
    private static void aRestartOutlivesItsCallersNode(TestCluster cluster) {
        batch(cluster, service("web") + " op_sleep=3", "constraint location web prefers node1=500");
        assertThat(nodesOf(cluster, "web")).containsExactly("node1");
        assertThat(cluster.require("node3", "systole resource restart web --dry-run"))
                .containsSubsequence("stop web on node1", "start web on node1");
        cluster.require("node1", "touch /run/before-restart");

        cluster.require("node3", "setsid systole resource restart web > /run/restart.out 2>&1 < /dev/null &");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.status().text("node1").contains("Stopping"));
        cluster.bed().powerCut("node3");

        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.run("node1", "test /run/web.state -nt /run/before-restart")
                                .exit()
                        == 0);
        assertThat(cluster.require("node1", "cibadmin -Q -o resources")).doesNotContain("Stopped");
    }

    private static void theLossOfASecondNodeStopsEverything(TestCluster cluster) {
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.run("node1", "systole status")
                        .text()
                        .matches("(?s).*LOSS +of node1 or node2 is not survived: one more failure.*"));
        assertThat(cluster.require("node1", "systole simulate --node-fail node2"))
                .contains("would have no quorum", "web: node1 -> stopped");

        cluster.bed().powerCut("node2");

        await().atMost(TestCluster.LIMIT).until(() -> !runs(cluster, "node1", "web"));
    }
}
