package org.systole.itests.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;

/**
 * Where the power strip is dead, a node that is alone counts as off only if a watchdog certainly reset it. Takes two
 * minutes, most of them waiting for watchdogs.
 */
@Tag("cluster")
@Tag("soak")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WatchdogIT {
    private static final Duration SOON = Duration.ofSeconds(240);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String PATH = "/var/lib/systole/watchdog";

    /** Its watchdog is held by another program, as it were. */
    private static final String BUSY = "node3";

    private static final String GUARDED = "node2";

    @Test
    void onlyAWatchdogThatRunsProvesThatANodeIsOff() throws Exception {
        TreeMap<String, WatchdogDevice> dogs = new TreeMap<>();
        List<String> settings = List.of("keepalive 1", "deadtime 4", "watchdog " + PATH + " " + TIMEOUT.toSeconds());
        ClusterSpec spec = ClusterSpec.ofExample(5).withSettings(settings.toArray(String[]::new));
        try (TestCluster prepared = TestCluster.prepare("watchdog", spec)) {
            StoryCluster cluster = prepared.example();
            install(cluster.bed(), dogs);
            prepared.startNodes();
            assertThat(cluster.awaitAllServed(SOON)).as(cluster.status("node1")).isTrue();
            assertThat(cluster.bed()
                            .exec("node1", "crm_attribute", "-n", "stonith-watchdog-timeout", "-v", "-1")
                            .exit())
                    .isZero();
            assertThat(StoryCluster.await(SOON, () -> dogs.values().stream().allMatch(WatchdogDevice::runs)))
                    .isTrue();
            awaitOptionOn(cluster.bed(), GUARDED);
            cluster.power().order("dead");

            cluster.bed().unplug(GUARDED);
            assertThat(StoryCluster.await(SOON, () -> isElsewhere(cluster, GUARDED)))
                    .as("%s was reset, and its server goes on elsewhere%n%s", GUARDED, cluster.status("node1"))
                    .isTrue();
            assertThat(cluster.bed().pid1(GUARDED)).isEmpty();

            cluster.bed().unplug(BUSY);
            assertThat(StoryCluster.await(TIMEOUT.multipliedBy(4), () -> isElsewhere(cluster, BUSY)))
                    .as("%s was not reset, and its server may still run", BUSY)
                    .isFalse();
            assertThat(cluster.bed().pid1(BUSY)).isPresent();
            assertThat(cluster.doublings()).isEmpty();
        } finally {
            dogs.values().forEach(WatchdogDevice::close);
        }
    }

    /** A watchdog counts only once its node has seen the option and said so in the log, which a later write follows. */
    private static void awaitOptionOn(Bed bed, String node) {
        await().atMost(SOON)
                .until(() -> bed.exec(node, "crm_attribute", "-q", "-G", "-n", "stonith-watchdog-timeout")
                        .output()
                        .strip()
                        .equals("-1"));
        for (String value : List.of("1", "2")) {
            assertThat(bed.exec(node, "crm_attribute", "-N", node, "-l", "reboot", "-n", "written", "-v", value)
                            .exit())
                    .isZero();
        }
    }

    private static void install(Bed bed, TreeMap<String, WatchdogDevice> dogs) throws IOException {
        for (String node : bed.nodes()) {
            if (node.equals(BUSY)) {
                Files.createDirectory(bed.inside(node, PATH));
            } else {
                dogs.put(node, WatchdogDevice.install(bed.inside(node, PATH), TIMEOUT, () -> bed.powerCut(node)));
            }
        }
    }

    /** Whether the address of the server that prefers the node is on another one. */
    private static boolean isElsewhere(StoryCluster cluster, String node) {
        Optional<String> holder =
                cluster.watcher().holder(cluster.address(cluster.bed().number(node) - 1));
        return holder.filter(other -> !other.equals(node)).isPresent();
    }
}
