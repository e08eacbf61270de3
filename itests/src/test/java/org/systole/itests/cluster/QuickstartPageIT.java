package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.page.Page;

/** From empty machines to a service that survives a power cut, without XML. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class QuickstartPageIT {
    @Test
    void anOutletThatDoesNotExistDegradesTheStatusUntilItIsCorrected() throws IOException {
        String setOutlets = "crm_resource -r power -p pcmk_host_map -v ";
        try (QuickstartCluster cluster = new QuickstartCluster("wrong-outlet")) {
            cluster.start();
            cluster.type(3);

            cluster.run("node1", setOutlets + "'node1:1;node2:42'; ! systole fencing drill");
            assertThat(cluster.run("node1", "! systole status"))
                    .contains("node2 cannot be fenced: power failed its device check");

            cluster.run("node1", setOutlets + "'node1:1;node2:2'; systole fencing drill");
            cluster.awaitHealthy();
        }
    }

    @Test
    void tenCommandsMakeAWebServerThatSurvivesAPowerCut() throws IOException {
        assertThat(QuickstartCluster.BLOCKS).hasSize(6);
        assertThat(QuickstartCluster.BLOCKS.stream()
                        .limit(5)
                        .flatMap(block -> block.commands().lines())
                        .filter(line -> !line.startsWith("#")))
                .hasSize(10);
        try (QuickstartCluster cluster = new QuickstartCluster("quickstart")) {
            cluster.start();
            assertThat(cluster.run("node1", "! systole stonith create power fence_apc_snmp"))
                    .contains("has no address");
            cluster.type(3);
            cluster.type(4);
            String first = cluster.awaitWebServer("node[12]");
            cluster.awaitHealthy();
            assertThat(cluster.run(
                            "node1", QuickstartCluster.BLOCKS.get(5).commands().strip() + " --dry-run"))
                    .contains("ipmi1");

            cluster.bed.powerCut(first);

            cluster.awaitWebServer(first.equals("node1") ? "node2" : "node1");
            assertThat(cluster.story.power().journal())
                    .anyMatch(entry -> entry.text().equals("off " + cluster.bed.number(first)));
            assertThat(cluster.story.doublings()).isEmpty();
        }
    }

    private static void warnsOfLmdbUntilItIsAccepted(QuickstartCluster cluster) {
        cluster.run("node1", "install -D /dev/null /san/0/meta/keyval.db/data.mdb");
        await().atMost(QuickstartCluster.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(cluster.run("node1", "systole status --output-as json || true"))
                        .contains("resource-degraded", "pvfs2-accept-lmdb=true")
                        .doesNotContain("resource-failed"));
        cluster.run("node1", "systole resource meta pvfs2-virtual1-server pvfs2-accept-lmdb=true");
        cluster.awaitHealthy();
    }

    private static void rebalancesAfterAStandby(QuickstartCluster cluster) {
        assertThat(cluster.run("node1", "systole standby node2 --wait; systole rebalance"))
                .contains("cannot run there now", "Nothing to move");
        assertThat(cluster.run("node1", "systole online node2 --wait; systole rebalance --dry-run"))
                .contains("pvfs2-virtual4 would move to node2");
        assertThat(cluster.story.served().values()).containsOnly("node1");

        cluster.run("node1", "systole rebalance");

        await().atMost(QuickstartCluster.LIMIT)
                .untilAsserted(() -> assertThat(cluster.story.served().values())
                        .containsExactly("node1", "node2", "node1", "node2"));
        assertThat(cluster.run("node1", "systole constraint list")).doesNotContain("cli-prefer");
    }

    @Test
    void oneCommandSetsUpFourPvfs2Servers() throws IOException, InterruptedException {
        try (QuickstartCluster cluster = new QuickstartCluster("pvfs2-setup")) {
            cluster.start();
            cluster.type(3);
            String setup =
                    Page.of("getting-started/pvfs2-setup.md").commands().get(0).strip();
            cluster.run(
                    "node1",
                    "sed 's/Data yes/Data no/; s/RetryLimit .*/RetryLimit 5/' /etc/pvfs2/pvfs2-fs.conf > /etc/pvfs2/unsafe.conf");
            assertThat(cluster.run("node1", "! " + setup.replace("pvfs2-fs.conf", "unsafe.conf")))
                    .contains("TroveSyncData yes", "give up after 10 s");
            assertThat(cluster.run("node1", "! " + setup.replace("label3", "label2")))
                    .contains("same device");
            assertThat(cluster.run("node1", "! " + setup.replace("virtual4=", "virtual9=")))
                    .contains("no alias 'virtual9'");
            cluster.run("node1", setup + " --dry-run");
            assertThat(cluster.run("node1", "systole resource list")).isEmpty();

            assertThat(cluster.run("node1", setup))
                    .contains("start pvfs2-virtual4-server on node2")
                    .doesNotContain("nothing was changed", "probe", "Warning");

            assertThat(cluster.story.awaitAllServed(QuickstartCluster.LIMIT))
                    .as(cluster.story.status("node1"))
                    .isTrue();
            assertThat(cluster.story.served().values()).containsExactly("node1", "node2", "node1", "node2");
            assertThat(cluster.run("node1", setup)).contains("Nothing to do");
            assertThat(cluster.run("node1", "systole config export"))
                    .contains("no-quorum-policy: freeze")
                    .doesNotContain("initialize");
            rebalancesAfterAStandby(cluster);
            warnsOfLmdbUntilItIsAccepted(cluster);
            cluster.run("node2", "cd /san/1; echo flushed > a; sync a .; echo cached > b");
            cluster.bed.powerCutDiscardingCache("node2");
            await().atMost(QuickstartCluster.LIMIT)
                    .untilAsserted(() -> assertThat(cluster.story.served().values())
                            .hasSize(4)
                            .containsOnly("node1"));
            assertThat(cluster.run("node1", "cat /san/1/[ab]"))
                    .contains("flushed")
                    .doesNotContain("cached");
            assertThat(cluster.story.doublings()).isEmpty();
        }
    }
}
