package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.TestCluster;

/** A resource from a file without operations, judged by the process table and the power switch. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AgentDefaultsIT {
    /** Its daemon is a copy of sleep, and its stop takes 25 s. */
    private static final String AGENT = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="Slow"><shortdesc>Stops slowly</shortdesc><parameters/><actions>'
              echo '<action name="start" timeout="20s"/><action name="stop" timeout="120s"/>'
              echo '<action name="monitor" timeout="20s" interval="2s"/></actions></resource-agent>';;
            start) cp /bin/sleep /var/tmp/slowd; setsid /var/tmp/slowd 900 < /dev/null > /dev/null 2>&1 &
              until pidof slowd; do sleep 0.1; done;;
            stop) pid=$(pidof slowd) || exit 0
              sleep 25; kill $pid; while pidof slowd; do sleep 0.1; done;;
            monitor) pidof slowd || exit 7;;
            *) exit 3;;
            esac
            """;

    private static final String APPLY = "systole apply -f /var/tmp/slow.yaml";

    @Test
    void aCrashIsRecoveredAndASlowStopFencesNoNode() throws IOException {
        ClusterSpec spec = ClusterSpec.empty(3).withAgent("test/Slow", AGENT).withFencing(Fencing.POWER_SWITCH);
        try (TestCluster cluster = TestCluster.start("agent-defaults", spec)) {
            cluster.require(
                    "node1", "echo 'resources: [{primitive: slow, agent: \"ocf:test:Slow\"}]' > /var/tmp/slow.yaml");
            cluster.require("node1", APPLY);
            String first = await().atMost(LONG_LIMIT)
                    .until(() -> hosts(cluster), hosts -> hosts.size() == 1)
                    .get(0);
            cluster.awaitSettled();
            String configuration = cluster.require("node1", "cibadmin -Q -o resources");

            String crashed = pid(cluster, first);
            cluster.require(first, "kill -9 " + crashed);
            await().atMost(LONG_LIMIT).until(() -> !List.of("", crashed).contains(pid(cluster, first)));
            cluster.awaitSettled();

            long began = System.nanoTime();
            cluster.require("node1", "crm_standby -v on -N " + first);
            await().atMost(LONG_LIMIT)
                    .until(() -> hosts(cluster), hosts -> !List.of(first).containsAll(hosts));

            assertThat(cluster.fencings()).isEmpty();
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofSeconds(25));
            assertThat(hosts(cluster)).hasSize(1).doesNotContain(first);
            cluster.require("node1", APPLY);
            assertThat(cluster.require("node1", "cibadmin -Q -o resources")).isEqualTo(configuration);
        }
    }

    private static String pid(TestCluster cluster, String node) {
        return cluster.require(node, "pidof slowd || true").strip();
    }

    private static List<String> hosts(TestCluster cluster) {
        return cluster.members().stream()
                .filter(node -> !pid(cluster, node).isEmpty())
                .toList();
    }
}
