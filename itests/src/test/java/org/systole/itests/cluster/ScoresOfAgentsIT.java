package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Agents of Debian's packages that set attributes of their nodes, by which services are placed and promoted. */
@Tag("cluster")
class ScoresOfAgentsIT {
    private static final Duration SOON = Duration.ofSeconds(100);
    private static final Path AGENTS = Path.of("/usr/lib/ocf/resource.d/pacemaker");

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void servicesGoWhereAgentsSay() throws IOException {
        assumeTrue(
                Files.isExecutable(AGENTS.resolve("ping")) && Files.isExecutable(AGENTS.resolve("Stateful")),
                "skipped: " + AGENTS + " has no ping and Stateful; apt-get install pacemaker-resource-agents");
        try (TestCluster cluster = TestCluster.start("scores-of-agents", ClusterSpec.empty(3))) {
            whateverANodeCallsFindsOurCommands(cluster);
            aServiceLeavesANodeThatLostItsGateway(cluster);
            whatIsPromotedFollowsTheScores(cluster);
            whatAnAgentSaysWhileNobodyLeadsIsWrittenLater(cluster);
        }
    }

    /** The line of a resource in what a node shows. */
    private static void awaitLine(TestCluster cluster, String... words) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.status().text("node2").lines())
                        .anySatisfy(line -> assertThat(line).contains(words)));
    }

    /** Fencing plug-ins, for one, have what the node has. */
    private static void whateverANodeCallsFindsOurCommands(TestCluster cluster) throws IOException {
        long node = cluster.pid("node1", "java");
        assertThat(Files.readString(Path.of("/proc/" + node + "/environ")).split("\0"))
                .contains("HA_SBIN_DIR=/opt/systole/bin", "SYSTOLE_BASE=/var/lib/systole")
                .anyMatch(line -> line.startsWith("PATH=/opt/systole/bin:"));
    }

    private static void aServiceLeavesANodeThatLostItsGateway(TestCluster cluster) throws IOException {
        String gateway = cluster.bed().addresses().client().replaceFirst("[0-9]+$", "254");
        List<String> words = new ArrayList<>(List.of("ip", "address", "add", gateway + "/24", "dev", "eth0"));
        Programs.Ended added = Programs.run(cluster.bed().onClient(words));
        assertThat(added.exit()).as(added.text()).isZero();
        cluster.configure("resources", """
                <clone id="gateways"><primitive id="gateway" class="ocf" provider="pacemaker" type="ping">
                <instance_attributes id="g"><nvpair id="g-h" name="host_list" value="%s"/>
                <nvpair id="g-m" name="multiplier" value="100"/><nvpair id="g-d" name="dampen" value="1s"/>
                <nvpair id="g-a" name="attempts" value="1"/><nvpair id="g-t" name="timeout" value="1"/>
                </instance_attributes>
                <operations><op id="g-o" name="monitor" interval="2s" timeout="60s"/></operations></primitive></clone>
                <primitive id="service" class="ocf" provider="pacemaker" type="Dummy"/>
                """.formatted(gateway));
        cluster.configure("constraints", """
                <rsc_location id="likes" rsc="service" node="node1" score="100"/>
                <rsc_location id="connected" rsc="service"><rule id="connected-r" score="-INFINITY" boolean-op="or">
                <expression id="connected-0" attribute="pingd" operation="not_defined"/>
                <expression id="connected-1" attribute="pingd" operation="lt" value="100" type="number"/>
                </rule></rsc_location>
                """);
        awaitLine(cluster, "service", "Started node1");

        cluster.require("node1", "ip route add unreachable " + gateway);
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(cluster.status().text("node2")).containsPattern("service\\s.*Started node[23]"));
        assertThat(cluster.require("node3", "attrd_updater -n pingd -QA"))
                .contains("host=\"node1\" value=\"0\"", "host=\"node2\" value=\"100\"");

        cluster.require("node1", "ip route del unreachable " + gateway);
        awaitLine(cluster, "service", "Started node1");
    }

    /** The agent has done its part at once, reads what it wrote, and the next leader gets to know it. */
    private static void whatAnAgentSaysWhileNobodyLeadsIsWrittenLater(TestCluster cluster) {
        Matcher leader = Pattern.compile("Current DC: (node\\d)")
                .matcher(cluster.status().text("node1"));
        assertThat(leader.find()).isTrue();
        String other = leader.group(1).equals("node1") ? "node2" : "node1";
        cluster.bed().powerCut(leader.group(1));

        String said = cluster.require(
                other,
                "export OCF_RESOURCE_INSTANCE=other; for score in 1 2 3; do timeout 20 crm_master -v $score || exit 1; done;"
                        + " crm_master -Gq");

        assertThat(said).isEqualTo("3\n");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(cluster.require(
                                "node3".equals(leader.group(1)) ? other : "node3", "cibadmin -Q -o status"))
                        .contains("name=\"master-other\" value=\"3\""));
    }

    private static void whatIsPromotedFollowsTheScores(TestCluster cluster) throws IOException {
        cluster.configure("constraints", "");
        cluster.configure("resources", """
                <clone id="states"><meta_attributes id="s"><nvpair id="s-p" name="promotable" value="true"/>
                </meta_attributes><primitive id="state" class="ocf" provider="pacemaker" type="Stateful"><operations>
                <op id="s-1" name="monitor" interval="5s" timeout="20s" role="Promoted"/>
                <op id="s-2" name="monitor" interval="6s" timeout="20s" role="Unpromoted"/>
                </operations></primitive></clone>
                """);
        awaitLine(cluster, "Promoted", "node");
        for (String node : List.of("node3", "node1")) {
            cluster.require("node2", "crm_master -r state -N " + node + " -v 1000");
            awaitLine(cluster, "Promoted: [ " + node + " ]");
            cluster.require("node2", "crm_attribute --promotion state -N " + node + " -v 1");
        }
    }
}
