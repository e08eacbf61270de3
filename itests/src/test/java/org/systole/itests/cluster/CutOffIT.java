package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.cluster.WatchdogFiles.DEADTIME;
import static org.systole.itests.cluster.WatchdogFiles.LIMIT;
import static org.systole.itests.cluster.WatchdogFiles.MARGIN;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/**
 * Networks seldom break at one moment and in both directions. However a node loses the majority, it stops feeding its
 * watchdog within the time that the others count on.
 */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class CutOffIT {
    private WatchdogFiles watchdogs;
    private TestCluster cluster;
    private Bed bed;

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Its first view without the neighbour has a majority of nodes that are silent already. */
    @ParameterizedTest
    @EnumSource(names = {"MCAST", "UCAST"})
    void theFirstLosesItsNeighbourAndThenTheRest(Medium medium) throws IOException {
        start("cut-off-" + medium, medium);

        bed.detachPort("node2");
        await().pollDelay(DEADTIME.dividedBy(2)).until(() -> true); // between the two faults
        bed.split(List.of(List.of("node3", "node4", "node5"), List.of("node1")));
        Instant cut = Instant.now();

        await("node1 knows")
                .atMost(LIMIT)
                .until(() -> cluster.status().text("node1").contains("WITHOUT quorum"));
        assertThat(Duration.between(cut, Instant.now()))
                .as("node1 did not know")
                .isLessThan(MARGIN);
        watchdogs.assertFeedingStopsInTime("node1", cut);
        watchdogs.awaitFed("node3");
        bed.heal();
        watchdogs.awaitAllFed();
    }

    /** It misses one message and cannot ask for it, so it takes in no later one: not that it was given up either. */
    @Test
    void oneHearsEverybodyAndNobodyHearsIt() throws IOException {
        start("mute", Medium.MCAST);

        cluster.require("node4", "tc qdisc add dev eth0 root pfifo limit 0");
        Instant cut = Instant.now();
        bed.detachPort("node4");
        cluster.require("node1", "crm_attribute -n missed -v yes");
        bed.plug("node4");

        watchdogs.assertFeedingStopsInTime("node4", cut);
        await("node4 knows")
                .atMost(LIMIT)
                .until(() -> cluster.status().text("node4").contains("WITHOUT quorum"));
        watchdogs.awaitFed("node3");
        cluster.require("node4", "tc qdisc del dev eth0 root");
        watchdogs.awaitAllFed();
    }

    /** They follow its views as long as it is the first of theirs, and it repeats what they seem not to have got. */
    @Test
    void everybodyHearsTheFirstAndItHearsNobody() throws IOException {
        start("deaf", Medium.MCAST);
        List<String> others = bed.nodes().subList(1, 5);

        Programs.require(bed.onSwitch(List.of("tc", "qdisc", "add", "dev", "p1", "root", "pfifo", "limit", "0")));
        watchdogs.assertFeedingStopsInTime("node1", Instant.now());

        awaitOnline("node2", "node2", "node3", "node4", "node5");
        assertThat(others)
                .allSatisfy(node -> assertThat(cluster.console(node))
                        .filteredOn(line -> line.contains(" is down"))
                        .allMatch(line -> line.contains("node1 is down")));
    }

    /** It hears all of its view but the earlier life, and must not be merged with the later one. */
    @Test
    void oneSleepsWhileAnotherBeginsANewLife() throws IOException {
        start("asleep", Medium.MCAST);

        bed.pause("node3");
        bed.detachPort("node3");
        awaitOnline("node2", "node1", "node2", "node4", "node5");
        bed.killJvm("node5");
        awaitOnline("node2", "node1", "node2", "node4");
        bed.startNode("node5");
        awaitOnline("node2", "node1", "node2", "node4", "node5");
        // So much is said meanwhile that nobody keeps what it has missed.
        cluster.require("node1", "for n in $(seq 100); do crm_attribute -q -n much -v $(printf %060000d $n); done");
        bed.plug("node3");
        bed.resume("node3");

        watchdogs.awaitAllFed();
    }

    /** It goes by the last configuration that it knows, by which nobody counts on its watchdog. */
    @Test
    @Tag("gate")
    void watchdogsAreCountedOnWhileOneIsCutOffAlready() throws IOException {
        start("counted-late", 3, Medium.MCAST);
        watchdogs.awaitAllFed();
        IdleResources.load(cluster, 3);
        cluster.require("node1", "crm_attribute -n stonith-enabled -v true && crm_resource --wait");
        bed.detachPort("node3");
        await().atMost(LIMIT).until(() -> cluster.status().text("node1").contains("UNCLEAN"));

        watchdogs.enableFencing();

        await().atMost(LIMIT)
                .until(() -> said().contains("Watchdog fencing cannot be used")
                        || !cluster.status().text("node1").contains("UNCLEAN"));
        watchdogs.awaitFed("node3");
        assertThat(cluster.status().text("node1"))
                .as("node3 feeds on, and is not off")
                .contains("node3: UNCLEAN");
        assertThat(said()).contains("node3 was lost before it received stonith-watchdog-timeout");
        bed.plug("node3");
        watchdogs.awaitAllFed();
    }

    /** What the two that are left have to say; only the coordinator knows why it waits. */
    private String said() {
        return bed.exec("node1", "systole", "status").output()
                + bed.exec("node2", "systole", "status").output();
    }

    private void awaitOnline(String asked, String... nodes) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(cluster.status().online(asked)).containsExactlyInAnyOrder(nodes));
    }

    private void start(String name, Medium medium) throws IOException {
        start(name, 5, medium);
        watchdogs.enableFencing();
        watchdogs.awaitAllFed();
    }

    private void start(String name, int nodes, Medium medium) throws IOException {
        cluster = TestCluster.start(name, WatchdogFiles.spec(nodes, medium));
        watchdogs = new WatchdogFiles(cluster);
        bed = cluster.bed();
    }
}
