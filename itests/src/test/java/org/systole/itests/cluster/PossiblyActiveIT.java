package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** Process tables show that a service that may still run is not started again, and that a crashing one moves. */
@Tag("cluster")
@Timeout(1500)
class PossiblyActiveIT {
    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final String SCRIPT = "/var/lib/systole/ocf/resource.d/test/Packaged";

    /** Marker files remove its program, make one stop lose the PID file only, or make the daemon exit at once. */
    private static final String AGENT = """
            #!/bin/sh
            base=/var/tmp/packaged
            if [ "$1" = meta-data ]; then
                echo '<resource-agent name="Packaged"><parameters/><actions>'
                for action in start stop monitor; do echo "<action name='$action' timeout='60'/>"; done
                echo '</actions></resource-agent>'
                exit 0
            fi
            if [ -e $base.missing ]; then echo "ocf-exit-reason:the program is missing" >&2; exit 5; fi
            runs() { grep -qs packaged-daemon "/proc/$(cat $base.pid 2>/dev/null || echo none)/cmdline"; }
            case $1 in
            start)
                runs && exit 0
                [ -e $base.crash ] && exit 0
                [ -e $base-daemon ] || cp /bin/sleep $base-daemon
                setsid $base-daemon 1500 </dev/null >/dev/null 2>&1 &
                echo $! > $base.pid
                until runs; do sleep 0.1; done ;;
            stop)
                if rm $base.half-stop 2>/dev/null; then rm $base.pid; exit 1; fi
                runs && kill "$(cat $base.pid)"
                while runs; do sleep 0.1; done ;;
            monitor) runs || exit 7 ;;
            esac
            exit 0
            """;

    private TestCluster cluster;

    @Test
    void theServiceNeverRunsTwice() throws IOException {
        try (TestCluster started =
                TestCluster.start("possibly-active", ClusterSpec.empty(3).withAgent("test/Packaged", AGENT))) {
            cluster = started;
            systole("resource create app ocf:test:Packaged op monitor interval=1h op stop on-fail=block");
            systole("constraint location app prefers node2=100 node3=50");
            awaitOnlyOn("node2");

            refreshWhileTheProgramIsMissing();
            restartWhileTheScriptIsNotExecutable();
            stopThatFailsHalfWay();
            crashLoop();

            assertThat(cluster.fencings()).isEmpty();
        }
    }

    private void refreshWhileTheProgramIsMissing() {
        List<Long> daemon = daemons("node2");
        cluster.require("node2", "touch /var/tmp/packaged.missing");
        systole("resource refresh app");
        awaitStatus("app may still be running on node2");
        assertOnlyOn("node2");

        cluster.require("node2", "rm /var/tmp/packaged.missing");
        awaitAdopted(daemon);
    }

    private void restartWhileTheScriptIsNotExecutable() {
        List<Long> daemon = daemons("node2");
        systole("maintenance on");
        cluster.stopSoftware("node2");
        cluster.require("node2", "chmod -x " + SCRIPT);
        cluster.startSoftware("node2");
        awaitStatus("is not executable");
        cluster.run("node1", "systole maintenance off");
        assertThat(cluster.require("node1", "systole config xml")).doesNotContainPattern("maintenance-mode.*true");
        awaitStatus("app may still be running on node2");
        assertOnlyOn("node2");

        cluster.require("node2", "chmod +x " + SCRIPT);
        awaitAdopted(daemon);
    }

    private void stopThatFailsHalfWay() {
        systole("resource update app op monitor interval=1s");
        cluster.require("node2", "touch /var/tmp/packaged.half-stop");
        cluster.run("node1", "systole standby node2");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.require("node1", "cibadmin -Q -o status").contains("fail-count-app#stop_0"));
        cluster.awaitSettled();
        assertThat(cluster.run("node1", "systole resource refresh app").text())
                .contains("systole resource cleanup app");

        systole("maintenance on");
        cluster.stopSoftware("node2");
        cluster.startSoftware("node2");
        cluster.awaitSettled();
        cluster.run("node1", "systole maintenance off");
        cluster.awaitSettled();
        assertOnlyOn("node2");

        ProcessHandle.of(daemons("node2").get(0)).orElseThrow().destroy();
        await().atMost(TestCluster.LIMIT).until(() -> daemons("node2").isEmpty());
        systole("resource cleanup app");
        awaitOnlyOn("node3");
    }

    private void crashLoop() {
        cluster.require("node3", "touch /var/tmp/packaged.crash; kill $(cat /var/tmp/packaged.pid)");
        awaitOnlyOn("node1");
        awaitStatus("app has failed at least 5 times in a row on node3");
    }

    private void systole(String arguments) {
        cluster.require("node1", "systole " + arguments);
    }

    private List<Long> daemons(String node) {
        return cluster.pids(node, "packaged-daemon");
    }

    private List<String> places() {
        return NODES.stream().filter(node -> !daemons(node).isEmpty()).toList();
    }

    private void assertOnlyOn(String node) {
        assertThat(places()).containsExactly(node);
    }

    private void awaitOnlyOn(String node) {
        await().atMost(TestCluster.LIMIT).untilAsserted(() -> assertOnlyOn(node));
        cluster.awaitSettled();
    }

    private void awaitStatus(String text) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(
                                cluster.run("node1", "systole diagnose").text().replaceAll("\\s+", " "))
                        .contains(text));
    }

    /** The cluster probes again by itself, and finds the same process. */
    private void awaitAdopted(List<Long> daemon) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(cluster.run("node1", "crm_resource -r app --locate")
                                .text())
                        .contains("node2"));
        cluster.awaitSettled();
        assertOnlyOn("node2");
        assertThat(daemons("node2")).isEqualTo(daemon);
    }
}
