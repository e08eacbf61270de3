package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;
import org.systole.testbed.Addresses;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** Runs the commands of docs/getting-started/quickstart.md on a prepared cluster. */
record QuickstartSteps(TestCluster cluster) {
    static final Duration LIMIT = Duration.ofSeconds(90);
    static final List<Block> BLOCKS = Page.of("getting-started/quickstart.md").blocks();

    /** The test bed has the packages already, and neither systemd nor SSH. */
    private static final String STAND_INS = "apt-get() { :; }; systemctl() { :; }; scp() { :; }; cd /var/tmp\n";

    /** Two machines with the example's power strip and disks, but without Systole's settings. */
    static ClusterSpec spec() {
        return ClusterSpec.ofExample(2)
                .prepare((bed, node) -> assertThat(bed.exec(node, "sh", "-c", "rm -rf /var/lib/systole/*")
                                .exit())
                        .isZero());
    }

    /** Steps 1 and 2, which end with an empty cluster. */
    void createCluster() throws IOException {
        Bed bed = cluster.bed();
        cluster.onEachNode(
                node -> run(node, "mkdir -p /var/{log/nginx,lib/nginx,www/html}; uname -n > /var/www/html/index.html"));
        type(0);
        type(1);
        Files.copy(bed.inside("node1", "/var/tmp/key"), bed.inside("node2", "/var/tmp/key"));
        type(2);
        cluster.startNodes();
        awaitStatus("node1 ok  node2 ok");
    }

    void awaitHealthy() {
        awaitStatus("HEALTHY");
    }

    private void awaitStatus(String text) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () -> assertThat(cluster.run("node1", "systole status").text())
                                .contains(text));
    }

    /** Returns what the commands have printed. */
    String type(int index) {
        Block block = BLOCKS.get(index);
        StringBuilder output = new StringBuilder();
        for (String node : block.where().equals("node1") ? List.of("node1") : cluster.members()) {
            output.append(run(node, withOwnAddresses(block.commands())));
        }
        return output.toString();
    }

    /** Replaces the manual's addresses with those of the test bed. */
    String withOwnAddresses(String text) {
        Addresses addresses = cluster.bed().addresses();
        return text.replace("192.0.2.100", addresses.virtual(0))
                .replace("192.0.2.11", addresses.node(1))
                .replace("192.0.2.12", addresses.node(2))
                .replace("198.51.100.100", addresses.strip());
    }

    /** Returns both outputs of a script that must succeed. A prompt reads the power strip's community. */
    String run(String node, String script) {
        return cluster.require(node, STAND_INS + "exec 2>&1 < /etc/systole/apc.community\n" + script);
    }

    /** Waits until a client gets the page of a node whose name matches, and returns that name. */
    String awaitWebServer(String pattern) {
        String url = "http://" + cluster.bed().addresses().virtual(0) + "/";
        List<String> request = cluster.bed().onClient(List.of("curl", "-s", "--noproxy", "*", "-m", "2", url));
        return await().atMost(LIMIT).until(() -> Programs.run(request).output().strip(), page -> page.matches(pattern));
    }
}
