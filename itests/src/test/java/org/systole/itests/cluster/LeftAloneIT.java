package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Bed;
import org.systole.testbed.story.Workspace;

/** A remote node and a bundle are configured where a service runs, on hosts that have Pacemaker's agent. */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class LeftAloneIT {
    private static final String ASKED = "/var/tmp/asked";

    /** Like Pacemaker's it can only describe itself. */
    private static final String AGENT =
            """
            #!/bin/sh
            [ "$1" = meta-data ] || { echo "$1" >> /var/tmp/asked; exit 1; }
            echo '<resource-agent name="remote"><shortdesc>A remote node</shortdesc><parameters/><actions>'
            echo '<action name="start" timeout="20"/><action name="stop" timeout="20"/></actions></resource-agent>'
            """;

    @Test
    void aServiceRunsOnBesideWhatTheClusterLeavesAlone() throws IOException {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        try (Lamps lamps = Lamps.create(Workspace.find(), "left-alone")) {
            lamps.prepare();
            for (String node : lamps.bed().nodes()) {
                lamps.install(node, "pacemaker/remote", AGENT);
                lamps.start(node);
            }
            lamps.awaitOnline();
            lamps.create("lamp", "red");
            lamps.awaitLit("node1:lamp.red");
            assertThat(lamps.ask("crm_resource", "--list-agents", "ocf:pacemaker"))
                    .contains("remote");

            assertThat(configure(lamps, "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>"))
                    .doesNotContain("left-alone");
            assertThat(configure(lamps, "<bundle id='store'><podman image='store:1' replicas='2'/></bundle>"))
                    .contains("warning [left-alone] <bundle id=\"store\">");

            lamps.change("lamp", "blue");
            lamps.awaitLit("node1:lamp.blue");
            assertThat(lamps.ask("crm_mon", "-1", "-r"))
                    .contains("Stopped (the worker is not connected)", "Stopped (bundles are not managed)")
                    .doesNotContain("Failed");
            assertThat(lamps.bed().nodes())
                    .allSatisfy(
                            node -> assertThat(lamps.bed().inside(node, ASKED)).doesNotExist());
        }
    }

    private static String configure(Lamps lamps, String resource) {
        return lamps.bed()
                .exec("node1", "cibadmin", "-C", "-o", "resources", "-X", resource)
                .text(); // what is said to people stands on the standard error
    }
}
