package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** {@code systole fence} and {@code systole maintenance}, judged by the power switch, the kernels and a client. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EmergencyCommandsIT {
    private TestCluster cluster;

    @Test
    void anOperatorNeedsOnlySystole() throws Exception {
        ClusterSpec spec = ClusterSpec.ofNodes(3).withSecondChoice("node1");
        try (TestCluster started = TestCluster.start("emergency-commands", spec)) {
            cluster = started;
            cluster.awaitService("node2");
            for (String target : new String[] {"", "node2", "service"}) {
                maintenanceDelaysAStop(target);
            }
            fenceSwitchesThePlug();
            releaseLetsAHeldFencingProceed();
            onlyAnExplicitConfirmationRecovers();
            assertThat(cluster.ranTwice()).isFalse();
        }
    }

    private void maintenanceDelaysAStop(String target) {
        long withService = addresses("node2");
        systole("maintenance on " + target);
        systole("resource stop service --wait");
        assertThat(addresses("node2")).isEqualTo(withService);
        cluster.awaitService("node2");

        systole("maintenance off " + target);
        await().atMost(TestCluster.LIMIT).until(() -> addresses("node2") < withService);
        systole("resource start service");
        systole("wait");
        cluster.awaitService("node2");
    }

    private void fenceSwitchesThePlug() throws Exception {
        systole("fence node3 --dry-run");
        assertThat(cluster.device().commands("node3")).isEmpty();
        systole("fence node3");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.device().commands("node3")).containsExactly("off", "on"));
        cluster.awaitSettled();

        systole("fence off node2 --reason smoke");
        cluster.awaitService("node[13]");
        assertThat(cluster.device().commands("node2")).containsExactly("off");
        assertThat(cluster.bed().pid1("node2")).isEmpty();
        systole("fence on node2");
        assertThat(cluster.device().commands("node2")).containsExactly("off", "on");
        cluster.awaitSettled();
        assertThat(systole("fence history node2")).containsPattern("node2 off confirmed .*smoke");
    }

    /** Three nodes allow two fencings of running nodes within ten minutes. Those of an operator do not count. */
    private void releaseLetsAHeldFencingProceed() throws Exception {
        systole("resource create stuck ocf:test:Daemon port=8001 --disabled");
        systole("constraint location stuck prefers node3");
        for (int reboots = 2; reboots <= 3; reboots++) {
            failAStopOnNode3();
            awaitRebootsOfNode3(reboots);
        }
        failAStopOnNode3();
        awaitStatus("node3 is not fenced");
        assertThat(cluster.device().commands("node3")).hasSize(2 * 3);

        systole("fence release --reason test");

        awaitRebootsOfNode3(4);
    }

    private void failAStopOnNode3() {
        systole("resource start stuck --wait");
        cluster.require("node3", "touch /run/stuck.fail-stop");
        systole("resource stop stuck");
    }

    private void awaitRebootsOfNode3(int reboots) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.device().commands("node3")).hasSize(2 * reboots));
        cluster.awaitSettled();
    }

    private void onlyAnExplicitConfirmationRecovers() {
        systole("move service node2");
        cluster.awaitService("node2");
        long withoutService = addresses("node1") + addresses("node3");
        cluster.device().setReachable(false);
        cluster.cutPower("node2");
        awaitStatus("node2 is UNCLEAN");

        await().atMost(TestCluster.LIMIT)
                .untilAsserted(() -> assertThat(cluster.run("node1", "systole fence node2 --dry-run")
                                .text())
                        .contains("The fencing may not succeed"));
        assertThat(systole("fence confirm node2 --dry-run")).contains("start address on ");
        assertThat(cluster.run("node1", "systole fence confirm node2").text()).contains("destroy data", "--is-off");
        awaitStatus("node2 is UNCLEAN");
        assertThat(addresses("node1") + addresses("node3")).isEqualTo(withoutService);
        systole("fence confirm node2 --is-off");
        cluster.awaitService("node[13]");
    }

    private String systole(String arguments) {
        return cluster.require("node1", "systole " + arguments);
    }

    private void awaitStatus(String text) {
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.run("node1", "systole status").text())
                                .contains(text));
    }

    private long addresses(String node) {
        return cluster.require(node, "ip -4 -o address").lines().count();
    }
}
