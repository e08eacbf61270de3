package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** An unchanged file is applied while an operator works. The mount tables and the power switch show the result. */
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class HoldsIT {
    private static final int UNSAFE = 107;

    private TestCluster cluster;

    @Test
    void holdsOutlastEveryReplacement() throws Exception {
        try (TestCluster started = TestCluster.start("holds", ClusterSpec.of(Layout.THREE_VOTERS))) {
            cluster = started;
            cluster.awaitService("node2");
            run("systole maintenance on; systole maintenance off --wait");
            run("systole config export > site.yaml; cibadmin -Q > site.xml");
            String version =
                    "0." + run("grep -oPm1 ' epoch=.\\K[0-9]+' site.xml").strip();
            List<String> replacements = List.of(
                    "systole apply -f site.yaml --prune --yes",
                    "systole config rollback " + version + " --yes",
                    "cibadmin -R -o resources -x site.xml");

            aDiskUnderRepairIsNotMountedTwice(replacements);
            aServingNodeIsNotFenced(replacements);
        }
    }

    private void aDiskUnderRepairIsNotMountedTwice(List<String> replacements) {
        String device = cluster.require("node2", "findmnt -no SOURCE /san/0").strip();
        run("systole resource disable service --wait");
        cluster.require("node1", "mkdir -p /var/tmp/repair; mount " + device + " /var/tmp/repair");

        for (String replacement : replacements) {
            assertThat(run(replacement + " --wait")).contains("target-role=Stopped of service");
            assertThat(nodesThatMount(device)).as(replacement).containsExactly("node1");
        }

        cluster.require("node1", "umount /var/tmp/repair");
        // As with pcs, this is an edited copy of the current version.
        run(TestCluster.replacement("configuration", "cibadmin -Q -o configuration | sed /target-role/d"));
        cluster.awaitService("node2");
        assertThat(nodesThatMount(device)).containsExactly("node2");
    }

    private void aServingNodeIsNotFenced(List<String> replacements) throws Exception {
        String device = cluster.require("node2", "findmnt -no SOURCE /san/0").strip();
        run("systole maintenance on --wait");
        cluster.stopSoftware("node2");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.run("node1", "systole status").text().contains("node2 is absent"));

        replacements.forEach(this::run);
        for (String end : List.of("systole maintenance off", "systole maintenance off --safe --yes")) {
            Programs.Ended refused = cluster.run("node1", end);
            assertThat(refused.exit()).as(refused.text()).isEqualTo(UNSAFE);
            assertThat(refused.text()).contains("node2 would be fenced");
        }
        assertThat(cluster.device().commands("node2")).isEmpty();
        assertThat(nodesThatMount(device)).containsExactly("node2");

        run("systole maintenance off --yes");
        await().atMost(TestCluster.LIMIT)
                .untilAsserted(
                        () -> assertThat(cluster.device().commands("node2")).startsWith("off"));
    }

    private List<String> nodesThatMount(String device) {
        return cluster.members().stream()
                .filter(node -> cluster.run(node, "findmnt --source " + device).exit() == 0)
                .toList();
    }

    private String run(String script) {
        return cluster.require("node1", "cd /var/tmp; exec 2>&1; " + script);
    }
}
