package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** Redis, as Debian packages it, on three nodes: what two replicas have is there when the promoted copy is cut off. */
@Tag("cluster")
class RedisIT {
    private static final Duration SOON = Duration.ofSeconds(100);
    private static final Pattern PROMOTED = Pattern.compile("Promoted: \\[ (node\\d) ]");

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void whatIsReplicatedSurvivesThePromotedCopy() throws IOException {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/redis-server"))
                        && Files.isExecutable(Path.of("/usr/lib/ocf/resource.d/heartbeat/redis")),
                "skipped: Redis or its agent is not here; apt-get install redis-server resource-agents");
        try (TestCluster cluster = TestCluster.start("redis", ClusterSpec.empty(3))) {
            configure(cluster);
            String first = awaitPromoted(cluster, "node1", "none");
            await().atMost(SOON)
                    .untilAsserted(
                            () -> assertThat(cluster.require(first, "redis-cli set colour blue; redis-cli wait 2 1000"))
                                    .isEqualTo("OK\n2\n"));

            cluster.bed().powerCut(first);
            String witness = first.equals("node1") ? "node2" : "node1";
            String second = awaitPromoted(cluster, witness, first);
            assertThat(cluster.require(second, "redis-cli get colour")).isEqualTo("blue\n");
            cluster.require(second, "redis-cli set colour red");

            cluster.bed().startNode(first);
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(cluster.bed()
                                    .exec(first, "bash", "-c", "redis-cli role | head -1; redis-cli get colour")
                                    .output())
                            .isEqualTo("slave\nred\n"));
            assertThat(awaitPromoted(cluster, witness, first)).isEqualTo(second);
        }
    }

    private static void configure(TestCluster cluster) throws IOException {
        for (String node : cluster.bed().nodes()) {
            for (int other = 1; other <= 3; other++) {
                cluster.require(
                        node, "echo " + cluster.bed().addresses().node(other) + " node" + other + " >> /etc/hosts");
            }
            cluster.require(
                    node,
                    "printf 'daemonize yes\\nprotected-mode no\\ndir /var/lib/redis\\nrepl-diskless-sync-delay 0\\n'"
                            + " > /etc/redis/redis.conf; install -d -o redis /var/lib/redis; chown redis /etc/redis/redis.conf");
        }
        cluster.configure("resources", """
                <clone id="stores"><meta_attributes id="s"><nvpair id="s-p" name="promotable" value="true"/>
                <nvpair id="s-n" name="notify" value="true"/></meta_attributes>
                <primitive id="store" class="ocf" provider="heartbeat" type="redis"><operations>
                <op id="s-s" name="start" interval="0" timeout="120s"/>
                <op id="s-1" name="monitor" interval="2s" timeout="60s" role="Promoted"/>
                <op id="s-2" name="monitor" interval="3s" timeout="60s" role="Unpromoted"/>
                </operations></primitive></clone>
                """);
    }

    private static String awaitPromoted(TestCluster cluster, String witness, String no) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(promoted(cluster, witness))
                        .as(cluster.status().text(witness))
                        .isNotEmpty()
                        .isNotEqualTo(no));
        return promoted(cluster, witness);
    }

    private static String promoted(TestCluster cluster, String witness) {
        Matcher found = PROMOTED.matcher(cluster.status().text(witness));
        return found.find() ? found.group(1) : "";
    }
}
