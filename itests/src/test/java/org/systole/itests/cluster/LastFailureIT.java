package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** A failure stays visible after the recovery, until a cleanup or its expiry. */
@Tag("cluster")
@Timeout(900)
class LastFailureIT {
    /** An action fails once for each file that names it. The agent's reason repeats its passwords. */
    private static final String AGENT = """
            #!/bin/sh
            base=/var/tmp/flaky-$OCF_RESOURCE_INSTANCE
            if rm "$base.fail-$1" 2>/dev/null; then
                echo "ocf-exit-reason:the $1 cannot log in with $OCF_RESKEY_password $OCF_RESKEY_check_password" >&2
                exit 1
            fi
            if rm "$base.hang-$1" 2>/dev/null; then sleep 600; fi
            case $1 in
            meta-data)
                echo '<resource-agent name="Flaky"><parameters><parameter name="password"/></parameters><actions>'
                for action in start stop monitor; do echo "<action name='$action' timeout='20'/>"; done
                echo '</actions></resource-agent>' ;;
            start) touch "$base"; echo start >> "$base.starts" ;;
            stop) rm -f "$base" ;;
            monitor) [ -e "$base" ] || exit 7 ;;
            esac
            """;

    private static final String RESOURCE = """
            <primitive id="app" class="ocf" provider="test" type="Flaky">
              <instance_attributes id="a"><nvpair id="a-p" name="password" value="hunter2"/></instance_attributes>
              <operations><op id="m" name="monitor" interval="1s" timeout="10s">
                <instance_attributes id="m-a"><nvpair id="m-p" name="check_password" value="hunter3"/>
                </instance_attributes>
              </op></operations>
            </primitive>""";

    private static final List<String> DISPLAYS = List.of(
            "crm_mon -1",
            "crm_mon --output-as=xml",
            "systole status",
            "systole status --output-as json",
            "systole why app",
            "systole history",
            "systole diagnose",
            "cibadmin -Q -o status");

    private TestCluster cluster;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aRecoveredFailureIsShownUntilACleanupOrItsExpiry() throws IOException {
        start("last-failure", ClusterSpec.empty(1));

        cluster.require("node1", "touch /var/tmp/flaky-app.fail-monitor");
        awaitStarts(2);
        assertShown("node1", "the monitor cannot log in with");
        assertThat(cluster.require("node1", "crm_mon -1")).contains("Failed Resource Actions", "Started node1");
        assertThat(cluster.require("node1", "systole status")).contains("HEALTHY");
        cluster.require("node1", "systole diagnose | grep -q '^Earlier: monitor of app'");

        // Pacemaker would now stop the resource for the old failure.
        cluster.require("node1", "cibadmin -M -X '<op id=\"m\" on-fail=\"stop\"/>'");
        cluster.awaitSettled();
        assertThat(cluster.require("node1", "crm_simulate -L -R")).doesNotContain("* Stop", "* Recover", "FAILED");
        cluster.require("node1", "cibadmin -M -X '<op id=\"m\" on-fail=\"restart\"/>'");

        ProcessHandle.of(cluster.pid("node1", "java")).orElseThrow().destroyForcibly();
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.pids("node1", "java").isEmpty());
        cluster.startSoftware("node1");
        cluster.status().awaitAllOnline();
        awaitStarts(2);
        assertShown("node1", "the monitor cannot log in with");

        List<String> failures = failuresInHistory();
        cluster.require("node1", "systole resource cleanup app");
        awaitNoFailure();
        assertThat(failuresInHistory()).isNotEmpty().containsAll(failures);

        cluster.require("node1", "touch /var/tmp/flaky-app.hang-monitor");
        awaitStarts(3);
        assertThat(cluster.require("node1", "crm_mon -1")).contains("Timed Out");
        assertThat(cluster.run("node1", "systole status").text()).contains("timed out");
        assertThat(cluster.require("node1", "systole history")).contains("FAILED: timed out");
        cluster.require("node1", "systole resource update app meta failure-timeout=1s");
        awaitNoFailure();
        awaitStarts(3);
    }

    @Test
    void aResourceThatAnOperatorMarksAsFailedIsRestartedOnce() throws IOException {
        start("last-failure-marked", ClusterSpec.empty(1));

        for (int starts = 2; starts <= 4; starts++) {
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> cluster.require("node1", "cibadmin -Q | grep 'id=.app_monitor_1000'"));
            cluster.require("node1", "systole resource fail app node1");
            awaitStarts(starts);
        }

        assertShown("node1", "marked as failed by root");
        assertThat(cluster.run("node1", "systole secret stash app password --dry-run")
                        .text())
                .contains("The configuration would change")
                .doesNotContain("not stored");
    }

    @Test
    void aFailedStartIsShownAfterTheClusterHasRetriedIt() throws IOException {
        start("last-failure-retry", ClusterSpec.empty(1).option("failure-retry", "true"));

        cluster.require("node1", "touch /var/tmp/flaky-app.fail-start; rm /var/tmp/flaky-app");
        awaitStarts(2);
        assertShown("node1", "the start cannot log in with");

        cluster.require("node1", "systole resource update app meta failure-timeout=1s");
        awaitNoFailure();
        awaitStarts(2);
    }

    @Test
    void everyNodeShowsAFailureOnAWorkerAlsoAfterTheResourceHasMoved() throws IOException {
        cluster = TestCluster.start(
                "last-failure-worker", ClusterSpec.empty(5).withWorkers().withAgent("test/Flaky", AGENT));
        cluster.require("node3", "cibadmin -C -o resources -X '" + RESOURCE + "'; systole move app node1");
        cluster.awaitSettled();
        cluster.require("node1", "echo start > /var/tmp/flaky-app.starts; touch /var/tmp/flaky-app.fail-monitor");
        awaitStarts(2);

        cluster.require("node3", "systole move app node2");

        assertShown("node2", "the monitor cannot log in with");
        assertShown("node3", "the monitor cannot log in with");
    }

    private void start(String name, ClusterSpec spec) throws IOException {
        cluster = TestCluster.start(name, spec.withAgent("test/Flaky", AGENT));
        cluster.configure("resources", RESOURCE);
        awaitStarts(1);
    }

    /** Waits until the resource has been started exactly so often on node1, and nothing is left to do. */
    private void awaitStarts(int count) {
        Runnable check = () -> assertThat(cluster.run("node1", "cat /var/tmp/flaky-app.starts")
                        .text()
                        .lines())
                .containsOnly("start")
                .hasSize(count);
        await().atMost(TestCluster.LIMIT).untilAsserted(check::run);
        cluster.awaitSettled();
        check.run();
    }

    private void assertShown(String node, String reason) {
        for (String command : DISPLAYS) {
            assertThat(cluster.run(node, command).text())
                    .as(command)
                    .contains(reason)
                    .doesNotContain("hunter");
        }
    }

    private void awaitNoFailure() {
        for (String command : DISPLAYS) {
            if (command.equals("systole history")) {
                continue; // it keeps every failure
            }
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(
                            () -> assertThat(cluster.run("node1", command).text())
                                    .as(command)
                                    .doesNotContain("cannot log in", "timed out", "Timed Out", "_last_failure_0"));
        }
    }

    private List<String> failuresInHistory() {
        return cluster.require("node1", "systole history")
                .lines()
                .filter(line -> line.contains(" FAILED: "))
                .toList();
    }
}
