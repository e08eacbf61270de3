package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.RolloutBundles;
import org.systole.testbed.Bed;

/** The measurement of {@code benchmarks/rollout}. Without its properties, it is one round with no time limit. */
@Tag("cluster")
@Tag("exclusive")
@Tag("soak")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class PlugInRolloutSpeedIT {
    private static final int SIZE = 5_000_000;
    private static final String LOCAL = "/var/lib/systole/deploy/rollout.jar";

    @TempDir
    Path work;

    @Test
    void comparesARolloutWithLocalCopies() throws Exception {
        int rounds = Integer.getInteger("rollout.rounds", 1);
        List<Long> rollouts = new ArrayList<>();
        List<Long> copies = new ArrayList<>();
        try (TestCluster cluster = TestCluster.start("rollout-speed", ClusterSpec.empty(5))) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> cluster.bed()
                                    .exec("node1", "systole", "plugin", "list")
                                    .exit()
                            == 0);
            for (int round = 1; round <= rounds; round++) {
                rollouts.add(install(cluster, round + ".0.0"));
            }
            for (int round = 1; round <= rounds; round++) {
                copies.add(copy(cluster.bed(), round + ".1.0"));
            }
        }
        Files.writeString(
                Path.of("target/rollout.txt"),
                String.format(
                        Locale.ROOT,
                        "systole plugin install: median %d ms of %s%ncopies into deploy/:    median %d ms of %s%nratio: %.1f%n",
                        median(rollouts),
                        rollouts,
                        median(copies),
                        copies,
                        (double) median(rollouts) / median(copies)));
        assertThat(median(rollouts)).isLessThan(Long.getLong("rollout.limit", Long.MAX_VALUE));
    }

    /** From the start of the command until it has reported success. */
    private long install(TestCluster cluster, String version) throws IOException {
        Files.copy(
                RolloutBundles.build(work, version, SIZE),
                cluster.bed().inside("node1", "/var/tmp/" + version + ".jar"));
        long start = System.nanoTime();
        assertThat(cluster.require("node1", "systole plugin install /var/tmp/" + version + ".jar"))
                .contains("succeeded on node1, node2, node3, node4, node5");
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    /** From the first copy until the plug-in's component has been created on every node. No network is involved. */
    private long copy(Bed bed, String version) throws IOException {
        Path jar = RolloutBundles.build(work, version, SIZE);
        long start = System.nanoTime();
        for (String node : bed.nodes()) {
            Path temporary = Files.copy(jar, bed.inside(node, LOCAL + ".tmp"));
            Files.move(temporary, bed.inside(node, LOCAL), StandardCopyOption.ATOMIC_MOVE);
        }
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> bed.nodes().stream()
                        .allMatch(node -> Files.exists(bed.inside(node, "/var/tmp/activating-" + version))));
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
