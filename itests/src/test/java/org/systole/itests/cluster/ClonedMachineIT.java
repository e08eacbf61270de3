package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** The machines of a test bed have the same firmware ID, or none, as carelessly cloned virtual machines do. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ClonedMachineIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String VAR = "/var/lib/systole/var";

    /** Longer than a node takes to join and have the resources of its previous boot started. */
    private static final Duration PAST_A_JOIN = Duration.ofSeconds(15);

    @Test
    void aCloneDoesNotProveThatTheOriginalIsOff() throws Exception {
        try (TestCluster prepared = TestCluster.prepare("cloned-machine", ClusterSpec.ofExample(5))) {
            StoryCluster cluster = prepared.example();
            Bed bed = cluster.bed();
            prepared.startNodes();
            assertThat(cluster.awaitAllServed(LIMIT)).isTrue();
            String original = cluster.serving(0).orElseThrow();
            String observer = cluster.serving(1).orElseThrow();
            List<String> busy = List.copyOf(cluster.served().values());
            String spare = bed.nodes().stream()
                    .filter(node -> !busy.contains(node))
                    .findFirst()
                    .orElseThrow();
            bed.powerCut(spare);
            await("the spare is fenced")
                    .atMost(LIMIT)
                    .until(() -> cluster.status(observer).contains("OFFLINE: [ " + spare));
            await("the spare is powered on")
                    .atMost(LIMIT)
                    .until(() -> bed.pid1(spare).isPresent());

            bed.nodes().forEach(bed::detachSecondPort);
            bed.pause(original);
            NodeProcess clone = startClone(bed, original, spare);
            await("the clone has quorum")
                    .atMost(LIMIT)
                    .until(() -> cluster.status(spare).contains("partition with quorum"));

            await("nothing runs twice while the power strip is unreachable")
                    .during(PAST_A_JOIN)
                    .atMost(PAST_A_JOIN.multipliedBy(2))
                    .untilAsserted(() -> assertThat(cluster.doublings()).isEmpty());
            assertThat(Files.readString(clone.console())).contains("SY-1221");

            bed.heal();
            await("the original is fenced")
                    .atMost(LIMIT)
                    .until(() -> bed.powerEvents().stream()
                            .anyMatch(event -> event.node().equals(original) && !event.on()));
            await("the group is recovered")
                    .atMost(LIMIT)
                    .until(() -> bed.nodes().stream()
                            .filter(machine -> !machine.equals(original))
                            .anyMatch(machine ->
                                    bed.exec(machine, "findmnt", "/san/0").exit() == 0));
            assertThat(cluster.doublings()).isEmpty();
        }
    }

    private static NodeProcess startClone(Bed bed, String original, String machine) {
        assertThat(bed.exec(machine, "sh", "-ec", "rm -r " + VAR + "; hostname " + original)
                        .exit())
                .isZero();
        Programs.require(List.of(
                "cp",
                "-a",
                bed.inside(original, VAR).toString(),
                bed.inside(machine, VAR).toString()));
        return bed.startNode(machine);
    }
}
