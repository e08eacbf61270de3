package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.IdleResources;
import org.systole.itests.fixture.TestCluster;

/** Services that scripts start, as most are. */
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ShellAgentsIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    /** Its service is a process of its own, as a daemon. */
    private static final String SCRIPT = """
            #!/bin/sh
            f=/var/lib/systole/service-$OCF_RESOURCE_INSTANCE
            lives() { [ -e $f ] && kill -0 $(cat $f) 2> /dev/null; }
            case $1 in
            meta-data) echo '<resource-agent name="Daemon"><shortdesc>A daemon</shortdesc><parameters/><actions>'
              for a in start stop monitor; do echo '<action name="'$a'" timeout="20"/>'; done
              echo '</actions></resource-agent>';;
            start) lives || { setsid sleep 100000 < /dev/null > /dev/null 2>&1 & echo $! > $f; };;
            stop) lives && kill $(cat $f); while lives; do :; done; rm -f $f;;
            monitor) echo >> $f.monitored; lives || exit 7;;
            *) exit 3;;
            esac
            """;

    private TestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = TestCluster.start("shell-agents", ClusterSpec.empty(3).withAgent("test/Daemon", SCRIPT));
    }

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void configure(int count, Duration interval) throws IOException {
        cluster.configure(
                "resources",
                IntStream.range(0, count)
                        .mapToObj(
                                i -> "<primitive id='r" + i + "' class='ocf' provider='test' type='Daemon'><operations>"
                                        + "<op id='r" + i + "-m' name='monitor' interval='" + interval.toSeconds()
                                        + "s' timeout='20s'/></operations></primitive>")
                        .collect(Collectors.joining()));
        await().atMost(SOON.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() ->
                        assertThat(IdleResources.started(cluster, "node1")).hasSize(count));
    }

    @Test
    void dozensConfiguredAtOnceStartAndNoNodeFallsBehind() throws IOException {
        startAtOnce(60);
    }

    @Test
    @Tag("soak")
    void threeHundredConfiguredAtOnceStartAndNoNodeFallsBehind() throws IOException {
        startAtOnce(300);
    }

    private void startAtOnce(int count) throws IOException {
        List<String> before = cluster.status().views();

        configure(count, Duration.ofSeconds(10));

        assertThat(cluster.status().views()).as("nobody left the view").isEqualTo(before);
        assertThat(cluster.status().text("node1")).as("nothing timed out").doesNotContain("Failed Resource Actions");
        for (String node : cluster.bed().nodes()) {
            assertThat(cluster.bed().nodeProcess(node).orElseThrow().console())
                    .as("the controller of %s got on all the time", node)
                    .content()
                    .doesNotContain("this node was paused for");
        }
    }

    @Test
    void aKilledServiceIsReplacedLongBeforeItsNextMonitor() throws IOException {
        configure(1, INTERVAL);
        String node = cluster.bed().nodes().stream()
                .filter(n -> Files.exists(pid(n)))
                .findFirst()
                .orElseThrow();
        await().atMost(SOON).until(() -> Files.exists(pid(node).resolveSibling("service-r0.monitored")));
        String killed = Files.readString(pid(node)).strip();
        // Its processes are looked for within a second after the first monitor, which nobody can see from outside.
        await().pollDelay(Duration.ofSeconds(4)).until(() -> true);

        long begun = System.nanoTime();
        cluster.require(node, "kill -9 " + killed);
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> cluster.bed().nodes().stream().anyMatch(n -> runsAnew(n, killed)));

        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        System.out.println("A killed service was replaced after " + took.toMillis() + " ms.");
        assertThat(took).isLessThan(INTERVAL.dividedBy(10));
    }

    private Path pid(String node) {
        return cluster.bed().inside(node, "/var/lib/systole/service-r0");
    }

    private boolean runsAnew(String node, String killed) {
        try {
            String now = Files.exists(pid(node)) ? Files.readString(pid(node)).strip() : "";
            return !now.isEmpty() && !now.equals(killed);
        } catch (IOException e) {
            return false; // removed between the two
        }
    }
}
