package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/** A node catches up on megabytes of changes while CPU time is scarce. The other nodes must not suffer. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class CatchUpIT {
    private static final int CPU_PERCENT = 30;
    private static final int SLOW_CPU_PERCENT = 15;
    private static final int CHANGES = 60;
    private static final int CHANGE_BYTES = 60_000;

    /**
     * A value is sent up to five times: as the old and the new value in a missed multicast and again in the Raft log,
     * and in an audit record. Retransmissions may triple that.
     */
    private static final long MAX_BYTES = 3 * 5L * CHANGES * CHANGE_BYTES;

    private static final String PAUSED = "node3";
    private static final List<String> OTHERS = List.of("node1", "node2", "node4", "node5");

    @ParameterizedTest
    @EnumSource(names = {"MCAST", "UCAST"})
    void aResumedNodeDoesNotOverloadTheOthers(Medium medium) throws IOException {
        try (TestCluster cluster = TestCluster.start("catch-up-" + medium, WatchdogFiles.spec(5, medium))) {
            WatchdogFiles watchdogs = new WatchdogFiles(cluster);
            Bed bed = cluster.bed();
            watchdogs.enableFencing();
            watchdogs.awaitAllFed();
            bed.pause(PAUSED);
            bed.detachPort(PAUSED);
            watchdogs.awaitOnlineAndFed(OTHERS);
            cluster.require(
                    "node1",
                    "for n in $(seq %d); do crm_attribute -q -n large -v $(printf %%0%dd $n); done"
                            .formatted(CHANGES, CHANGE_BYTES));
            cluster.require("node1", "crm_attribute -n last -v reached");
            List<String> earlier = disruptions(cluster);
            long before = sentBytes(bed);

            for (String node : bed.nodes()) {
                limitCpu(cluster, node, node.equals(PAUSED) ? SLOW_CPU_PERCENT : CPU_PERCENT);
            }
            bed.plug(PAUSED);
            bed.resume(PAUSED);

            await().atMost(Duration.ofMinutes(4))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> {
                        assertThat(disruptions(cluster)).isSubsetOf(earlier);
                        assertThat(sentBytes(bed) - before)
                                .as("bytes sent by the other nodes")
                                .isLessThan(MAX_BYTES);
                        return hasCaughtUp(bed);
                    });
            System.out.printf("%s: the other nodes sent %d bytes%n", medium, sentBytes(bed) - before);
            watchdogs.awaitAllFed();
            assertThat(disruptions(cluster)).isSubsetOf(earlier);
        }
    }

    /** Each node has its own limit, as on separate machines. */
    private static void limitCpu(TestCluster cluster, String node, int percent) throws IOException {
        long pid = cluster.pid(node, "java");
        ControlGroup group = cluster.bed().adopt(new ControlGroup("cpu", "systole-test-" + pid));
        group.limitCpu(percent);
        group.add(pid);
    }

    private static boolean hasCaughtUp(Bed bed) {
        return bed.exec(WatchdogFiles.LIMIT, PAUSED, "crm_attribute", "-G", "-n", "last")
                .output()
                .contains("reached");
    }

    /** The log lines in which another node stops feeding its watchdog, steps down, or loses another node. */
    private static List<String> disruptions(TestCluster cluster) {
        return OTHERS.stream()
                .flatMap(node -> cluster.console(node).stream())
                .filter(line -> line.contains("SY-1508")
                        || line.contains("SY-1220")
                        || (line.contains(" sees [") && !OTHERS.stream().allMatch(line::contains)))
                .toList();
    }

    /** The kernel's count for the network devices of the other nodes. */
    private static long sentBytes(Bed bed) throws IOException {
        long sum = 0;
        for (String node : OTHERS) {
            String counters = Files.readAllLines(
                            Path.of("/proc/" + bed.pid1(node).orElseThrow(), "net/dev"))
                    .stream()
                    .map(String::strip)
                    .filter(line -> line.startsWith("eth0:"))
                    .findFirst()
                    .orElseThrow();
            sum += Long.parseLong(counters.split("[: ]+", -1)[9]);
        }
        return sum;
    }
}
