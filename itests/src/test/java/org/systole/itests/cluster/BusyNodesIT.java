package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Nodes that have much to do, or whose machine has no time for them. */
@Tag("cluster")
@Tag("exclusive")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class BusyNodesIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** Within this a node is back that has a processor again. */
    private static final Duration BACK = Duration.ofSeconds(30);

    /**
     * A service that runs wild for twenty seconds. Started by the node, it shares the node's part of the processors,
     * however the kernel divides them among sessions and control groups.
     */
    private static final String WILD = """
            #!/bin/bash
            f=/var/lib/systole/wild
            case $1 in
            meta-data) echo '<resource-agent name="Wild"><shortdesc>Busy</shortdesc><parameters/><actions>'
              for a in start stop monitor; do echo '<action name="'$a'" timeout="120"/>'; done
              echo '</actions></resource-agent>';;
            start) nice > $f; mkfifo $f.go
              (for i in $(seq 200); do (: < $f.go; while ((SECONDS < 20)); do :; done) & done
               exec 3> $f.go; wait; touch $f.over) < /dev/null > /dev/null 2>&1 & ;;
            stop) rm -f $f;;
            monitor) [ -e $f ] || exit 7;;
            *) exit 3;;
            esac
            """;

    private TestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = TestCluster.start("busy-nodes", ClusterSpec.empty(3).withAgent("test/Wild", WILD));
    }

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("soak")
    void threeHundredResourcesLoadedAtOnceStart() throws IOException {
        loadAtOnce(300);
    }

    @Test
    @Tag("soak")
    void aThousandResourcesLoadedAtOnceStart() throws IOException {
        loadAtOnce(1000);
    }

    private void loadAtOnce(int count) throws IOException {
        List<String> before = cluster.status().views();
        IdleResources.load(cluster, count);
        await().atMost(SOON.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() ->
                        assertThat(IdleResources.started(cluster, "node1")).hasSize(count));
        nobodyLeft(before);
    }

    private void nobodyLeft(List<String> before) throws IOException {
        assertThat(cluster.status().views()).as("nobody left the view").isEqualTo(before);
    }

    /** A Java machine stops all its threads now and then, and waits for the one that has no processor. */
    @Test
    void aNodeWhoseServiceRunsWildIsNotLostWhileItIsAskedForTheFirstTime() throws IOException {
        List<String> before = cluster.status().views();
        cluster.configure("resources", "<primitive id='r0' class='ocf' provider='test' type='Wild'/>");
        await().atMost(SOON).until(() -> wild("node1") || wild("node2") || wild("node3"));
        String node =
                cluster.bed().nodes().stream().filter(this::wild).findAny().orElseThrow();

        Path over = cluster.bed().inside(node, "/var/lib/systole/wild.over");
        await().atMost(SOON).pollInterval(Duration.ofSeconds(1)).until(() -> {
            for (String line : List.of("crm_mon -1 --output-as=xml", "crm_simulate -L -s", "systole why r0")) {
                Programs.Ended ended = cluster.bed().command(SOON, node, List.of(line.split(" ")));
                assertThat(ended.exit()).as("%s: %s", line, ended.text()).isZero();
            }
            return Files.exists(over);
        });

        nobodyLeft(before);
        assertThat(cluster.require(node, "ps -L -o ni= -p $(pgrep -x java)")
                        .lines()
                        .map(String::strip))
                .as("the nice values of the node's threads")
                .containsOnly("-15");
        assertThat(over.resolveSibling("wild")).as("that of its service").hasContent("0");
    }

    private boolean wild(String node) {
        return Files.exists(cluster.bed().inside(node, "/var/lib/systole/wild"));
    }

    @Test
    void noNodeIsLostBesideBusyProcesses() throws IOException {
        besideBusyProcesses(Duration.ofSeconds(30));
    }

    @Test
    @Tag("soak")
    void noNodeIsLostInFiveMinutesBesideBusyProcesses() throws IOException {
        besideBusyProcesses(Duration.ofMinutes(5));
    }

    private void besideBusyProcesses(Duration time) throws IOException {
        IdleResources.load(cluster, 20);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(IdleResources.started(cluster, "node1")).hasSize(20));
        List<String> before = cluster.status().views();

        String busy =
                "for i in $(seq 50); do (while :; do :; done) & done; sleep " + time.toSeconds() + "; kill $(jobs -p)";
        assertThat(cluster.bed()
                        .exec(time.plus(SOON), "node2", "bash", "-c", busy)
                        .exit())
                .isZero();

        nobodyLeft(before);
        assertThat(IdleResources.started(cluster, "node1")).hasSize(20);
    }

    /** Fencing is off here, so that nobody ends the node in the meantime. */
    @Test
    void aNodeThatDidNotRunForAWhileComesBackInTheSameProcess() throws IOException {
        IdleResources.load(cluster, 20);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(IdleResources.started(cluster, "node1")).hasSize(20));
        List<Long> process = cluster.pids("node3", "java");

        cluster.bed().pause("node3");
        await().atMost(SOON).until(() -> !cluster.status().online("node1").contains("node3"));
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(IdleResources.started(cluster, "node1")).hasSize(20));
        cluster.bed().resume("node3");

        await().atMost(BACK).until(() -> cluster.status().online("node1").contains("node3"));
        assertThat(cluster.pids("node3", "java")).isEqualTo(process);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(IdleResources.started(cluster, "node3")).hasSize(20));
    }
}
