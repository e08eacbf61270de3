package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;

/** A cluster that is being upgraded: the last node of an earlier version gets the new one, and cannot go back. */
@Tag("cluster")
@Tag("extended")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class MixedVersionsIT {
    private static final String OLD = "node1";
    private static final List<String> NEW = List.of("node2", "node3");

    private TestCluster cluster;
    private MarkerResources lamps;

    private void prepare() throws IOException {
        cluster = TestCluster.prepare("mixed-versions", MarkerResources.withAgent(ClusterSpec.empty(3)), bed -> {
            bed.nodes().forEach(node -> Released.LAST.install(bed, node));
            return new SystoleStack(bed);
        });
        lamps = new MarkerResources(cluster, "node2");
    }

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void whileANodeHasNeverJoinedAllOthersAreUpgradedTogether() throws IOException {
        prepare();
        NEW.forEach(cluster::startSoftware);
        awaitOnline(NEW);
        cluster.stopSoftware("node2");
        Released.replace(cluster.bed(), "node2");
        cluster.startSoftware("node2");
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(console("node2")).contains("node3 runs 0.3.0, but"));

        cluster.stopSoftware("node3");
        Released.replace(cluster.bed(), "node3");
        cluster.startSoftware("node3");
        awaitOnline(NEW);

        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> cluster.require("node2", "echo long-enough-password | systole user add ana viewer"));
        theOldOneIsRefusedUntilItIsUpgraded();
    }

    @Test
    void versionsWorkTogetherUntilAllNodesHaveTheNewOne() throws IOException {
        prepare();
        startWithTheOldOneLeading();
        aNewOneShowsWhatItHasChanged();
        lamps.create("first", "red");
        lamps.move("first", "node2");
        lamps.awaitActive("node2:first.red");
        lamps.change("first", "blue");
        lamps.awaitActive("node2:first.blue");
        lamps.move("first", OLD);
        lamps.awaitActive("node1:first.blue");
        lamps.create("second", "red");
        lamps.move("second", "node3");
        lamps.awaitActive("node1:first.blue", "node3:second.red");
        lamps.disable("second");
        lamps.awaitActive("node1:first.blue");
        lamps.delete("second");
        assertOneLog();

        cluster.stopSoftware(OLD);
        cluster.startSoftware(OLD);
        cluster.status().awaitAllOnline();
        assertThat(cluster.status().awaitCoordinator()).as("a new one leads").isIn(NEW);
        lamps.awaitActive("node1:first.blue");
        lamps.move("first", "node3");
        lamps.create("third", "red");
        lamps.move("third", "node2");
        lamps.awaitActive("node3:first.blue", "node2:third.red");
        lamps.change("first", "green");
        lamps.delete("third");
        lamps.awaitActive("node3:first.green");
        assertOneLog();

        cluster.stopSoftware(OLD);
        Released.replace(cluster.bed(), OLD);
        int before = console(OLD).length();
        cluster.startSoftware(OLD);
        await("the new version has opened the old one's log")
                .atMost(TestCluster.LONG_LIMIT)
                .until(() -> console(OLD).substring(before).contains("SY-1013"));
        cluster.bed().powerCut(OLD); // in the middle of the upgrade
        cluster.startSoftware(OLD);
        cluster.status().awaitAllOnline();
        lamps.create("fourth", "red");
        lamps.move("fourth", OLD);
        lamps.awaitActive("node3:first.green", "node1:fourth.red");
        lamps.change("fourth", "white");
        lamps.awaitActive("node3:first.green", "node1:fourth.white");
        cluster.status().awaitSameCib();

        cluster.stopSoftware(OLD);
        Released.LAST.install(cluster.bed(), OLD);
        theOldOneIsRefusedUntilItIsUpgraded();
        lamps.awaitActive("node3:first.green", "node1:fourth.white");
    }

    private void aNewOneShowsWhatItHasChanged() {
        String missed = cluster.require(
                "node2",
                "for n in $(seq 60); do crm_attribute -n round -v $n -q;"
                        + " [ \"$(crm_attribute -n round -G -q)\" = $n ] || echo $n; done");
        assertThat(missed).isBlank();
    }

    private void theOldOneIsRefusedUntilItIsUpgraded() {
        cluster.startSoftware(OLD);
        String why = "refuses node1: its version of Systole is too old, as this cluster uses Raft log format";
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(console(OLD)).contains(why));
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(
                        () -> assertThat(console("node2") + console("node3")).contains(why));
        awaitOnline(NEW);

        Released.upgrade(cluster, OLD);
    }

    private void awaitOnline(List<String> nodes) {
        await().atMost(TestCluster.LONG_LIMIT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node ->
                                assertThat(cluster.status().online(node)).hasSameElementsAs(nodes)));
    }

    private String console(String node) throws IOException {
        return Files.readString(cluster.bed().nodeProcess(node).orElseThrow().console());
    }

    /** Who has the longer log is elected: the others leave in turn, and who left first comes back first. */
    private void startWithTheOldOneLeading() throws IOException {
        cluster.startNodes();
        NEW.forEach(node -> Released.upgrade(cluster, node));
        String leader = cluster.status().awaitCoordinator();
        if (!leader.equals(OLD)) {
            String other = NEW.get(1 - NEW.indexOf(leader));
            cluster.stopSoftware(other);
            cluster.stopSoftware(leader);
            cluster.startSoftware(other);
            assertThat(cluster.status().awaitCoordinator()).isEqualTo(OLD);
            cluster.startSoftware(leader);
            cluster.status().awaitAllOnline();
        }
        assertThat(cluster.status().awaitCoordinator()).as("the old one leads").isEqualTo(OLD);
    }

    /** All nodes show the same, and the old one has nothing to complain of. */
    private void assertOneLog() throws IOException {
        cluster.status().awaitSameCib();
        Bed bed = cluster.bed();
        assertThat(bed.nodeProcess(OLD)
                        .orElseThrow(() -> new BedException("never started"))
                        .isAlive())
                .isTrue();
        assertThat(Files.readString(bed.nodeProcess(OLD).orElseThrow().console()))
                .doesNotContain(" ERROR ", "unreadable", "unknown kind", "unknown type", "\tat ");
    }
}
