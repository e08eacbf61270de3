package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.story.Workspace;

/** A cluster that is being updated: one of three nodes is of an earlier version, gets the new one, and goes back. */
@Tag("cluster")
@Tag("extended")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class MixedVersionsIT {
    private static final String OLD = "node1";
    private static final List<String> NEW = List.of("node2", "node3");

    /** What stands in the log only where all nodes know it. */
    private static final String OF_LEVEL_2 = "<definition ";

    private final Released released = Released.LOG_FORMAT_1;
    private Lamps lamps;

    @BeforeEach
    void prepare() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        lamps = Lamps.create(Workspace.find(), "mixed-versions");
        released.install(lamps.bed(), OLD);
        lamps.prepare();
    }

    @AfterEach
    void end() {
        if (lamps != null) {
            lamps.close();
        }
    }

    @Test
    void versionsWorkTogetherUntilAllNodesHaveTheNewOne() throws IOException {
        startWithTheOldOneLeading();
        aNewOneShowsWhatItHasChanged();
        lamps.create("first", "red");
        lamps.move("first", "node2");
        lamps.awaitLit("node2:first.red");
        lamps.change("first", "blue");
        lamps.awaitLit("node2:first.blue");
        lamps.move("first", OLD);
        lamps.awaitLit("node1:first.blue");
        lamps.create("second", "red");
        lamps.move("second", "node3");
        lamps.awaitLit("node1:first.blue", "node3:second.red");
        lamps.disable("second");
        lamps.awaitLit("node1:first.blue");
        lamps.delete("second");
        assertOneLog();

        lamps.restart(OLD);
        assertThat(lamps.leader()).as("a new one leads").isIn(NEW);
        lamps.awaitLit("node1:first.blue");
        lamps.move("first", "node3");
        lamps.create("third", "red");
        lamps.move("third", "node2");
        lamps.awaitLit("node3:first.blue", "node2:third.red");
        lamps.change("first", "green");
        lamps.delete("third");
        lamps.awaitLit("node3:first.green");
        assertOneLog();

        lamps.stop(OLD);
        Released.replace(lamps.bed(), OLD);
        int before = console(OLD).length();
        lamps.start(OLD);
        await("the new version has opened the old one's log")
                .atMost(ClusterUnderTest.SOON)
                .until(() -> console(OLD).substring(before).contains("SY-1013"));
        lamps.bed().powerCut(OLD); // in the middle of the upgrade
        lamps.start(OLD);
        lamps.awaitOnline();
        lamps.create("fourth", "red");
        lamps.move("fourth", OLD);
        lamps.awaitLit("node3:first.green", "node1:fourth.red");
        lamps.change("fourth", "white");
        lamps.awaitLit("node3:first.green", "node1:fourth.white");
        lamps.awaitSame();
        for (String node : lamps.bed().nodes()) {
            assertThat(LogText.of(lamps.bed(), node))
                    .containsPattern("operation=\"start\" resource=\"fourth\"[^>]*>" + OF_LEVEL_2);
        }
        backAgainWhenNothingNewIsInUse();
    }

    /** The old leader does not say how far the log was when it answered. */
    private void aNewOneShowsWhatItHasChanged() {
        String missed = lamps.ask(
                "sh",
                "-c",
                "for n in $(seq 60); do crm_attribute -n round -v $n -q;"
                        + " [ \"$(crm_attribute -n round -G -q)\" = $n ] || echo $n; done");
        assertThat(missed).isBlank();
    }

    private void backAgainWhenNothingNewIsInUse() {
        lamps.stop(OLD);
        lamps.ask("crm_ticket", "-t", "north", "--grant", "--force");
        released.install(lamps.bed(), OLD);
        lamps.start(OLD);
        String why = "refuses node1: its version of Systole is too old, as this cluster uses tickets";
        await().atMost(ClusterUnderTest.SOON)
                .untilAsserted(() -> assertThat(console(OLD)).contains(why));
        await().atMost(ClusterUnderTest.SOON).untilAsserted(() -> assertThat(console("node2") + console("node3"))
                .contains(why));
        assertThat(lamps.ask("crm_ticket", "-t", "north", "-G", "granted")).contains("true");

        lamps.ask("crm_ticket", "-t", "north", "--cleanup", "--force");
        lamps.awaitOnline();
        lamps.awaitLit("node3:first.green", "node1:fourth.white");
        lamps.move("first", OLD);
        lamps.awaitLit("node1:first.green", "node1:fourth.white");
    }

    private String console(String node) throws IOException {
        return Files.readString(lamps.bed().nodeProcess(node).orElseThrow().console());
    }

    /** Who has the longer log is elected: the others leave in turn, and who left first comes back first. */
    private void startWithTheOldOneLeading() {
        lamps.bed().nodes().forEach(lamps::start);
        lamps.awaitOnline();
        String leader = lamps.leader();
        if (!leader.equals(OLD)) {
            String other = NEW.get(1 - NEW.indexOf(leader));
            lamps.stop(other);
            lamps.stop(leader);
            lamps.start(other);
            assertThat(lamps.leader()).isEqualTo(OLD);
            lamps.start(leader);
            lamps.awaitOnline();
        }
        assertThat(lamps.leader()).as("the old one leads").isEqualTo(OLD);
    }

    /** All nodes show the same, nobody wrote what the old one does not know, and it has nothing to complain of. */
    private void assertOneLog() throws IOException {
        lamps.awaitSame();
        Bed bed = lamps.bed();
        for (String node : bed.nodes()) {
            assertThat(LogText.of(bed, node)).contains("<intent ").doesNotContain(OF_LEVEL_2);
        }
        assertThat(bed.nodeProcess(OLD)
                        .orElseThrow(() -> new BedException("never started"))
                        .isAlive())
                .isTrue();
        assertThat(Files.readString(bed.nodeProcess(OLD).orElseThrow().console()))
                .doesNotContain(" ERROR ", "unreadable", "unknown kind", "unknown type", "\tat ");
    }
}
