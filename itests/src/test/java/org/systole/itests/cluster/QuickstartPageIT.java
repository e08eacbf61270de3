package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Page;

/** From empty machines to a service that survives a power cut, without XML. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class QuickstartPageIT {
    @Test
    void anOutletThatDoesNotExistDegradesTheStatusUntilItIsCorrected() throws IOException {
        String setOutlets = "crm_resource -r power -p pcmk_host_map -v ";
        try (TestCluster cluster = TestCluster.prepare("wrong-outlet", QuickstartSteps.spec())) {
            QuickstartSteps steps = new QuickstartSteps(cluster);
            steps.createCluster();
            steps.type(3);

            steps.run("node1", setOutlets + "'node1:1;node2:42'; ! systole fencing drill");
            assertThat(steps.run("node1", "! systole status"))
                    .contains("node2 cannot be fenced: power failed its device check");

            steps.run("node1", setOutlets + "'node1:1;node2:2'; systole fencing drill");
            steps.awaitHealthy();
        }
    }

    @Test
    void tenCommandsMakeAWebServerThatSurvivesAPowerCut() throws IOException {
        assertThat(QuickstartSteps.BLOCKS).hasSize(6);
        assertThat(QuickstartSteps.BLOCKS.stream()
                        .limit(5)
                        .flatMap(block -> block.commands().lines())
                        .filter(line -> !line.startsWith("#")))
                .hasSize(10);
        try (TestCluster cluster = TestCluster.prepare("quickstart", QuickstartSteps.spec())) {
            QuickstartSteps steps = new QuickstartSteps(cluster);
            steps.createCluster();
            assertThat(steps.run("node1", "! systole stonith create power fence_apc_snmp"))
                    .contains("has no address");
            assertThat(steps.type(3) + steps.type(4)).doesNotContainIgnoringCase("warning");
            String first = steps.awaitWebServer("node[12]");
            steps.awaitHealthy();
            assertThat(steps.run("node1", "systole diagnose; echo exit $?"))
                    .contains("exit 0")
                    .doesNotContainIgnoringCase("warning");
            assertThat(steps.run(
                            "node1", QuickstartSteps.BLOCKS.get(5).commands().strip() + " --dry-run"))
                    .contains("ipmi1");

            cluster.bed().powerCut(first);

            steps.awaitWebServer(first.equals("node1") ? "node2" : "node1");
            assertThat(cluster.example().power().journal())
                    .anyMatch(
                            entry -> entry.text().equals("off " + cluster.bed().number(first)));
            assertThat(cluster.example().doublings()).isEmpty();
        }
    }

    private static void warnsOfLmdbUntilItIsAccepted(QuickstartSteps steps) {
        steps.run("node1", "install -D /dev/null /san/0/meta/keyval.db/data.mdb");
        await().atMost(QuickstartSteps.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(steps.run("node1", "systole status --output-as json || true"))
                        .contains("resource-degraded", "pvfs2-accept-lmdb=true")
                        .doesNotContain("resource-failed"));
        steps.run("node1", "systole resource meta pvfs2-virtual1-server pvfs2-accept-lmdb=true");
        steps.awaitHealthy();
    }

    private static void rebalancesAfterAStandby(QuickstartSteps steps) {
        assertThat(steps.run("node1", "systole standby node2 --wait; systole rebalance"))
                .contains("cannot run there now", "Nothing to move");
        assertThat(steps.run("node1", "systole online node2 --wait; systole rebalance --dry-run"))
                .contains("pvfs2-virtual4 would move to node2");
        assertThat(steps.cluster().example().served().values()).containsOnly("node1");

        steps.run("node1", "systole rebalance");

        await().atMost(QuickstartSteps.LIMIT)
                .untilAsserted(
                        () -> assertThat(steps.cluster().example().served().values())
                                .containsExactly("node1", "node2", "node1", "node2"));
        assertThat(steps.run("node1", "systole constraint list")).doesNotContain("cli-prefer");
    }

    @Test
    void oneCommandSetsUpFourPvfs2Servers() throws IOException, InterruptedException {
        try (TestCluster cluster = TestCluster.prepare("pvfs2-setup", QuickstartSteps.spec())) {
            QuickstartSteps steps = new QuickstartSteps(cluster);
            steps.createCluster();
            steps.type(3);
            String setup =
                    Page.of("getting-started/pvfs2-setup.md").commands().get(0).strip();
            steps.run(
                    "node1",
                    "sed 's/Data yes/Data no/; s/RetryLimit .*/RetryLimit 5/' /etc/pvfs2/pvfs2-fs.conf > /etc/pvfs2/unsafe.conf");
            assertThat(steps.run("node1", "! " + setup.replace("pvfs2-fs.conf", "unsafe.conf")))
                    .contains("TroveSyncData yes", "give up after 2 s");
            assertThat(steps.run("node1", "! " + setup.replace("label3", "label2")))
                    .contains("same device");
            assertThat(steps.run("node1", "! " + setup.replace("virtual4=", "virtual9=")))
                    .contains("no alias 'virtual9'");
            steps.run("node1", setup + " --dry-run");
            assertThat(steps.run("node1", "systole resource list")).isEmpty();

            assertThat(steps.run("node1", setup))
                    .contains("start pvfs2-virtual4-server on node2")
                    .doesNotContain("nothing was changed", "probe", "Warning");

            assertThat(cluster.example().awaitAllServed(QuickstartSteps.LIMIT))
                    .as(cluster.example().status("node1"))
                    .isTrue();
            assertThat(cluster.example().served().values()).containsExactly("node1", "node2", "node1", "node2");
            assertThat(steps.run("node1", setup)).contains("Nothing to do");
            assertThat(steps.run("node1", "systole config export"))
                    .contains("no-quorum-policy: freeze")
                    .doesNotContain("initialize");
            rebalancesAfterAStandby(steps);
            warnsOfLmdbUntilItIsAccepted(steps);
            steps.run("node2", "cd /san/1; echo flushed > a; sync a .; echo cached > b");
            cluster.bed().powerCutDiscardingCache("node2");
            await().atMost(QuickstartSteps.LIMIT)
                    .untilAsserted(() -> assertThat(cluster.example().served().values())
                            .hasSize(4)
                            .containsOnly("node1"));
            assertThat(steps.run("node1", "cat /san/1/[ab]"))
                    .contains("flushed")
                    .doesNotContain("cached");
            assertThat(cluster.example().doublings()).isEmpty();
        }
    }
}
