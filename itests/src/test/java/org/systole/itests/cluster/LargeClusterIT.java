package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;

/**
 * So many nodes that most of them do not hear each other's keepalives. Takes minutes: {@code mvn -pl itests -am verify
 * -Dexcluded.groups=none -Dgroups=soak -Dit.test=LargeClusterIT -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false}
 */
@Tag("cluster")
@Tag("soak")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LargeClusterIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration MANY_DEADTIMES = Duration.ofSeconds(15);

    private PlainCluster cluster;

    @Test
    void everyPartKnowsItsMembersAndAllFindEachOtherAgain() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (PlainCluster started = PlainCluster.start("large", 9)) {
            cluster = started;
            List<String> all = cluster.bed().nodes();
            await().atMost(SOON).until(() -> all.stream()
                    .allMatch(node -> !said(node, "The console is at").isEmpty()));
            allAreOnlineAndStay(all);

            // Of four parts one at least has none of the three lookouts.
            List<List<String>> parts =
                    List.of(all.subList(0, 2), all.subList(2, 4), all.subList(4, 6), all.subList(6, 9));
            cluster.bed().split(parts);
            parts.forEach(this::see);
            cluster.bed().heal();
            allAreOnlineAndStay(all);

            cluster.bed().pause("node5");
            see(all.stream().filter(node -> !node.equals("node5")).toList());
            cluster.bed().resume("node5");
            allAreOnlineAndStay(all);

            cluster.bed().powerCut("node1");
            allAreOnlineAndStay(all.subList(1, 9));
        }
    }

    private void allAreOnlineAndStay(List<String> nodes) throws IOException {
        see(nodes);
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.online(nodes.get(0))).hasSameElementsAs(nodes));
        List<String> before = cluster.views();
        await().during(MANY_DEADTIMES)
                .atMost(MANY_DEADTIMES.multipliedBy(2))
                .untilAsserted(() -> assertThat(cluster.views()).isEqualTo(before));
    }

    private void see(List<String> part) {
        await().atMost(SOON).untilAsserted(() -> assertThat(part)
                .allSatisfy(node -> assertThat(said(node, " sees [")).contains(" sees " + part)));
    }

    /** The last line with this in it; empty if there is none. */
    private String said(String node, String words) {
        return cluster.console(node).stream()
                .filter(line -> line.contains(words))
                .reduce("", (earlier, later) -> later);
    }
}
