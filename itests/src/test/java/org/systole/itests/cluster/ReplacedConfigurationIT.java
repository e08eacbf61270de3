package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;

/** A pair whose options were replaced by a file that knows nothing of two-node mode. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ReplacedConfigurationIT {
    private static final String WITHOUT_OPTIONS = "sed -i -E '/two-node|no-quorum-grace/d' ";

    @Test
    void aPairStillFailsOver() throws IOException {
        try (TestCluster cluster = TestCluster.prepare("replaced", QuickstartSteps.spec())) {
            QuickstartSteps steps = new QuickstartSteps(cluster);
            steps.createCluster();
            steps.type(3);
            steps.type(4);
            steps.awaitHealthy();

            steps.run("node1", "echo 'properties: {stonith-enabled: true}' | systole apply -f - --prune");
            steps.run("node1", "cibadmin -Q > all.xml; " + WITHOUT_OPTIONS + "all.xml; cibadmin -R -x all.xml");
            steps.run(
                    "node1",
                    "export CIB_shadow_dir=$PWD; crm_shadow --batch --create new; " + WITHOUT_OPTIONS
                            + "$(CIB_shadow=new crm_shadow --file); crm_shadow --commit new --force");

            String active = steps.awaitWebServer("node[12]");
            String standby = active.equals("node1") ? "node2" : "node1";
            cluster.bed().powerCut(active);
            steps.awaitWebServer(standby);
            assertThat(steps.run(standby, "crm_attribute -n no-quorum-grace -Gq"))
                    .contains("30s");
        }
    }
}
