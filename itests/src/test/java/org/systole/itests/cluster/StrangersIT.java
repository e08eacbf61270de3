package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.Programs;

/** What has the cluster's key and still does not belong: another cluster, a namesake, a copied disk. */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class StrangersIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String VAR = "/var/lib/systole/var";

    private TestCluster cluster;
    private Bed bed;

    @Test
    void theyStayOutAndAreToldWhatToDo() throws IOException {
        try (TestCluster started =
                TestCluster.start("strangers", ClusterSpec.empty(1).withSpareMachines(1))) {
            cluster = started;
            bed = cluster.bed();
            assertAll(
                    this::anotherClusterWithTheSameKeyComesToTheNetwork,
                    this::aMachineTakesAMembersName,
                    this::aDiskIsCopied);
        }
    }

    private void anotherClusterWithTheSameKeyComesToTheNetwork() throws IOException {
        bed.detachPort("node2");
        SystoleStack.installOtherCluster(
                bed, "node2", List.of("node2"), bed.addresses().multicast(), SystoleStack.KEY);
        bed.startNode("node2");
        awaitChange("node2", "apart");
        bed.killJvm("node2");
        bed.plug("node2");
        bed.startNode("node2");

        for (String node : bed.nodes()) {
            awaitChange(node, node);
            await().atMost(SOON).untilAsserted(() -> assertThat(console(node)).contains("belongs to another cluster"));
        }
        for (String node : bed.nodes()) {
            assertThat(cluster.require(node, "crm_attribute -n site -G -q").strip())
                    .isEqualTo(node);
        }
    }

    private void awaitChange(String node, String value) {
        await(node + " takes a change")
                .atMost(SOON)
                .until(() -> bed.exec(SOON, node, "crm_attribute", "-n", "site", "-v", value)
                                .exit()
                        == 0);
    }

    private void aMachineTakesAMembersName() {
        bed.killJvm("node2");
        cluster.require("node2", "rm -r " + VAR + "; hostname node1; echo node node1 >> /var/lib/systole/ha.cf");
        bed.startNode("node2");
        for (String node : bed.nodes()) {
            await().atMost(SOON).untilAsserted(() -> assertThat(console(node)).contains("a second node named node1"));
        }
        awaitChange("node1", "undisturbed");
        cluster.require("node2", "hostname node2");
    }

    private void aDiskIsCopied() throws IOException {
        bed.nodes().forEach(bed::killJvm);
        cluster.require("node2", "rm -r " + VAR);
        Programs.require(List.of(
                "cp",
                "-a",
                bed.inside("node1", VAR).toString(),
                bed.inside("node2", VAR).toString()));

        NodeProcess copy = bed.startNode("node2");

        await("the copy ends").atMost(SOON).until(() -> !copy.isAlive());
        assertThat(copy.exitValue()).hasValue(69);
        assertThat(console("node2"))
                .contains("was written by node1", "remove " + VAR)
                .doesNotContain("\tat ");
    }

    private String console(String node) throws IOException {
        return Files.readString(bed.nodeProcess(node).orElseThrow().console());
    }
}
