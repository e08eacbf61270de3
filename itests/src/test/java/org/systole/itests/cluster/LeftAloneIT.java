package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.MarkerResources;
import org.systole.itests.fixture.TestCluster;

/** A remote node and a bundle are configured where a service runs, on hosts that have Pacemaker's agent. */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class LeftAloneIT {
    private static final String ASKED = "/var/tmp/asked";

    /** Like Pacemaker's it can only describe itself. */
    private static final String AGENT = """
            #!/bin/sh
            [ "$1" = meta-data ] || { echo "$1" >> /var/tmp/asked; exit 1; }
            echo '<resource-agent name="remote"><shortdesc>A remote node</shortdesc><parameters/><actions>'
            echo '<action name="start" timeout="20"/><action name="stop" timeout="20"/></actions></resource-agent>'
            """;

    @Test
    void aServiceRunsOnBesideWhatTheClusterLeavesAlone() throws IOException {
        ClusterSpec spec = MarkerResources.withAgent(ClusterSpec.empty(3)).withAgent("pacemaker/remote", AGENT);
        try (TestCluster cluster = TestCluster.start("left-alone", spec)) {
            MarkerResources lamps = new MarkerResources(cluster, "node2");
            lamps.create("lamp", "red");
            lamps.awaitActive("node1:lamp.red");
            assertThat(cluster.require("node2", "crm_resource --list-agents ocf:pacemaker"))
                    .contains("remote");

            assertThat(configure(cluster, "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>"))
                    .doesNotContain("left-alone");
            assertThat(configure(cluster, "<bundle id='store'><podman image='store:1' replicas='2'/></bundle>"))
                    .contains("warning [left-alone] <bundle id=\"store\">");

            // A declared worker may run what another cluster has started, until it joins or is confirmed to be off.
            await().atMost(TestCluster.LIMIT)
                    .until(() -> cluster.run("node1", "systole status").text().contains("have not joined"));
            cluster.require("node1", "stonith_admin --confirm far");
            lamps.change("lamp", "blue");
            lamps.awaitActive("node1:lamp.blue");
            assertThat(cluster.require("node2", "crm_mon -1 -r"))
                    .contains("Stopped (the worker is not connected)", "Stopped (bundles are not managed)")
                    .doesNotContain("Failed");
            assertThat(cluster.bed().nodes())
                    .allSatisfy(node ->
                            assertThat(cluster.bed().inside(node, ASKED)).doesNotExist());
        }
    }

    private static String configure(TestCluster cluster, String resource) {
        return cluster.bed()
                .exec("node1", "cibadmin", "-C", "-o", "resources", "-X", resource)
                .text(); // what is said to people stands on the standard error
    }
}
