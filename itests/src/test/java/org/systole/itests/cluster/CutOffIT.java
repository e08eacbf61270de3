package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/**
 * Networks seldom break at one moment and in both directions. However a node loses the majority, it stops feeding its
 * watchdog within the time that the others count on. A file stands in for the device, and resets nothing.
 */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class CutOffIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration DEADTIME = Duration.ofSeconds(3);

    /** What the manual has them wait beside the watchdog's own timeout. */
    private static final Duration COUNTED_ON = DEADTIME.multipliedBy(2).plusSeconds(5);

    private static final String WATCHDOG = "/var/lib/systole/watchdog";

    private PlainCluster cluster;
    private Bed bed;

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Its first view without the neighbour has a majority of nodes that are silent already. */
    @ParameterizedTest
    @ValueSource(strings = {"mcast", "ucast"})
    void theFirstLosesItsNeighbourAndThenTheRest(String medium) throws IOException {
        start("cut-off-" + medium, medium);

        bed.detachPort("node2");
        await().pollDelay(DEADTIME.dividedBy(2)).until(() -> true); // between the two faults
        bed.split(List.of(List.of("node3", "node4", "node5"), List.of("node1")));
        Instant cut = Instant.now();

        await("node1 knows").atMost(SOON).until(() -> cluster.status("node1").contains("WITHOUT quorum"));
        assertThat(Duration.between(cut, Instant.now()))
                .as("node1 did not know")
                .isLessThan(COUNTED_ON);
        starvesInTime("node1", cut);
        feeds("node3");
        bed.heal();
        allFeed();
    }

    /** It misses one message and cannot ask for it, so it takes in no later one: not that it was given up either. */
    @Test
    void oneHearsEverybodyAndNobodyHearsIt() throws IOException {
        start("mute", "mcast");

        cluster.ask("node4", "tc qdisc add dev eth0 root pfifo limit 0");
        Instant cut = Instant.now();
        bed.detachPort("node4");
        cluster.ask("node1", "crm_attribute -n missed -v yes");
        bed.plug("node4");

        starvesInTime("node4", cut);
        await("node4 knows").atMost(SOON).until(() -> cluster.status("node4").contains("WITHOUT quorum"));
        feeds("node3");
        cluster.ask("node4", "tc qdisc del dev eth0 root");
        allFeed();
    }

    /** They follow its views as long as it is the first of theirs, and it repeats what they seem not to have got. */
    @Test
    void everybodyHearsTheFirstAndItHearsNobody() throws IOException {
        start("deaf", "mcast");
        List<String> others = bed.nodes().subList(1, 5);

        Programs.require(bed.onSwitch(List.of("tc", "qdisc", "add", "dev", "p1", "root", "pfifo", "limit", "0")));
        starvesInTime("node1", Instant.now());

        awaitOnline("node2", "node2", "node3", "node4", "node5");
        assertThat(others).allSatisfy(node -> assertThat(cluster.console(node))
                .filteredOn(line -> line.contains(" is down"))
                .allMatch(line -> line.contains("node1 is down")));
    }

    /** It hears all of its view but the earlier life, and must not be merged with the later one. */
    @Test
    void oneSleepsWhileAnotherBeginsANewLife() throws IOException {
        start("asleep", "mcast");

        bed.pause("node3");
        bed.detachPort("node3");
        awaitOnline("node2", "node1", "node2", "node4", "node5");
        bed.killJvm("node5");
        awaitOnline("node2", "node1", "node2", "node4");
        bed.startNode("node5");
        awaitOnline("node2", "node1", "node2", "node4", "node5");
        // So much is said meanwhile that nobody keeps what it has missed.
        cluster.ask(
                "node1", "for n in $(seq 100); do crm_attribute -q -l reboot -n much -v $(printf %060000d $n); done");
        bed.plug("node3");
        bed.resume("node3");

        allFeed();
    }

    private void awaitOnline(String asked, String... nodes) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.online(asked)).containsExactlyInAnyOrder(nodes));
    }

    private void start(String name, String medium) throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        cluster = PlainCluster.startInTurn(
                name,
                5,
                (bed, haCf) -> settings(bed, haCf, medium),
                base -> Files.createFile(base.resolve("watchdog")));
        bed = cluster.bed();
        cluster.ask("node1", "crm_attribute -n stonith-watchdog-timeout -v -1");
        allFeed();
    }

    private static String settings(Bed bed, String haCf, String medium) {
        StringBuilder lines =
                new StringBuilder("deadtime " + DEADTIME.toSeconds() + "\nwatchdog " + WATCHDOG + " 10\n");
        if (medium.equals("mcast")) {
            return haCf.replaceAll("(?m)^deadtime .*\n", "") + lines;
        }
        bed.nodes().forEach(node -> lines.append("ucast eth0 " + bed.addresses().node(bed.number(node)) + "\n"));
        return haCf.replaceAll("(?m)^(mcast|deadtime) .*\n", "") + lines;
    }

    private void starvesInTime(String node, Instant cut) throws IOException {
        await(node + " is not fed")
                .atMost(SOON)
                .until(() -> fedAt(node).plus(DEADTIME).isBefore(Instant.now()));
        assertThat(Duration.between(cut, fedAt(node))).as("%s fed on", node).isLessThan(COUNTED_ON);
    }

    private void allFeed() {
        await().atMost(SOON).untilAsserted(() -> assertThat(bed.nodes())
                .allSatisfy(node -> assertThat(cluster.online(node)).hasSameElementsAs(bed.nodes())));
        bed.nodes().forEach(this::feeds);
    }

    private void feeds(String node) {
        Instant asked = Instant.now();
        await(node + " is fed").atMost(SOON).until(() -> fedAt(node).isAfter(asked));
    }

    private Instant fedAt(String node) throws IOException {
        return Files.getLastModifiedTime(bed.inside(node, WATCHDOG)).toInstant();
    }
}
