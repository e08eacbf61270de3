package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;

/** A second machine starts with the name node2. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DuplicateNameIT {
    private static final String BASE = "/var/lib/systole/";
    private static final String CONFLICT = "several machines have used the name node2";
    /** Longer than a refused machine waits between two attempts to join. */
    private static final Duration PAST_A_JOIN = Duration.ofSeconds(12);

    @Test
    void aWorkersNameIsNotInheritedAndNotFencedUntilItsMachineIsIdentified() throws IOException {
        try (TestCluster cluster = TestCluster.start("duplicate-worker", ClusterSpec.of(new Layout(1, 3, false)))) {
            cluster.awaitService("node2");
            cluster.stopSoftware("node3");
            cluster.require("node3", "hostname node2");
            cluster.startSoftware("node3");
            awaitStatus(cluster, "node4", CONFLICT);
            assertThat(cluster.run("node4", "stonith_admin --reboot node2").text())
                    .contains("systole identify node2");

            cluster.stopSoftware("node2");
            cluster.awaitService("node1");
            await().during(PAST_A_JOIN).atMost(PAST_A_JOIN.multipliedBy(3)).until(() -> !isMounted(cluster, "node3"));
            cluster.startSoftware("node2");
            cluster.require("node4", "systole constraint location service prefers node2=5000");
            cluster.awaitService("node2");

            cluster.bed().pause("node2");
            awaitStatus(cluster, "node4", "UNCLEAN");
            assertThat(cluster.fencings()).isEmpty();
            cluster.require("node4", "systole identify node2 " + machine(cluster, "node2"));
            cluster.awaitService("node1");
            assertThat(cluster.fencings()).containsExactly("node2");
            assertThat(isMounted(cluster, "node3")).isFalse();
            awaitStatus(cluster, "node3", "another machine uses the name node2");
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    @Test
    void aVotersNameIsHandedOverOnlyOnRequest() throws IOException {
        try (TestCluster cluster =
                TestCluster.start("duplicate-voter", ClusterSpec.empty(3).withSpareMachines(1))) {
            Files.createDirectories(cluster.bed().inside("node4", BASE));
            for (String file : List.of("ha.cf", "authkeys")) {
                Files.copy(
                        cluster.bed().inside("node2", BASE + file),
                        cluster.bed().inside("node4", BASE + file),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
            cluster.require("node4", "hostname node2");
            cluster.bed().startNode("node4");
            awaitStatus(cluster, "node1", CONFLICT);
            String identify = "systole identify node2 " + machine(cluster, "node4");
            assertThat(cluster.run("node1", identify).text()).contains("systole drain node2");

            cluster.stopSoftware("node2");
            await().during(PAST_A_JOIN)
                    .atMost(PAST_A_JOIN.multipliedBy(3))
                    .untilAsserted(() ->
                            assertThat(cluster.require("node1", "crm_node -p")).doesNotContain("node2"));

            cluster.require("node1", identify);
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(cluster.require("node1", "crm_mon -1"))
                            .contains("Online: [ node1 node2 node3 ]"));
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(
                                    cluster.run("node1", "systole status").text())
                            .doesNotContain("duplicate-name", CONFLICT));
        }
    }

    /** Reads the ID from the machine's own mount namespace, in which a paused machine runs no command. */
    private static String machine(TestCluster cluster, String node) throws IOException {
        long pid1 = cluster.bed().pid1(node).orElseThrow();
        return Files.readString(Path.of("/proc/" + pid1 + "/root" + BASE + "var/node-uuid"))
                .substring(0, 8);
    }

    private static boolean isMounted(TestCluster cluster, String node) {
        return cluster.run(node, "findmnt /san/0").exit() == 0;
    }

    private static void awaitStatus(TestCluster cluster, String node, String text) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                cluster.run(node, "systole status").text().replaceAll("\\s+", " "))
                        .contains(text));
    }
}
