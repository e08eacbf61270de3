package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** Two machines on a simulated power strip, on which docs/getting-started/quickstart.md is typed. */
final class QuickstartCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(90);
    static final List<Block> BLOCKS = Page.of("getting-started/quickstart.md").blocks();

    /** The test bed has the packages already, and neither systemd nor SSH. */
    private static final String STAND_INS = "apt-get() { :; }; systemctl() { :; }; scp() { :; }; cd /var/tmp\n";

    final StoryCluster story;
    final Bed bed;

    QuickstartCluster(String name) {
        assumeTrue(Bed.obstacle().isEmpty(), () -> "skipped: " + Bed.obstacle().orElseThrow());
        story = StoryCluster.create(name, 2, List.of());
        bed = story.bed();
    }

    /** Steps 1 and 2, which end with an empty cluster. */
    void start() throws IOException {
        for (String node : bed.nodes()) {
            run(
                    node,
                    "rm -rf /var/lib/systole/*; mkdir -p /var/{log/nginx,lib/nginx,www/html}; uname -n > /var/www/html/index.html");
        }
        type(0);
        type(1);
        Files.copy(bed.inside("node1", "/var/tmp/key"), bed.inside("node2", "/var/tmp/key"));
        type(2);
        bed.nodes().forEach(bed::startNode);
        awaitStatus("node1 ok  node2 ok");
    }

    void awaitHealthy() {
        awaitStatus("HEALTHY");
    }

    private void awaitStatus(String text) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> assertThat(
                        bed.exec("node1", "systole", "status").text())
                .contains(text));
    }

    void type(int index) {
        Block block = BLOCKS.get(index);
        String commands = block.commands()
                .replace("192.0.2.100", story.address(0))
                .replace("192.0.2.11", bed.addresses().node(1))
                .replace("192.0.2.12", bed.addresses().node(2))
                .replace("198.51.100.100", bed.addresses().strip());
        for (String node : block.where().equals("node1") ? List.of("node1") : bed.nodes()) {
            run(node, commands);
        }
    }

    String run(String node, String script) {
        Programs.Ended ended =
                bed.exec(LIMIT, node, "bash", "-ec", STAND_INS + "exec < /etc/systole/apc.community\n" + script);
        assertThat(ended.exit()).as("%s: %s", script, ended.text()).isZero();
        return ended.text();
    }

    /** Waits until a client gets the page of a node whose name matches, and returns that name. */
    String awaitWebServer(String pattern) {
        List<String> request =
                bed.onClient(List.of("curl", "-s", "--noproxy", "*", "-m", "2", "http://" + story.address(0) + "/"));
        return await().atMost(LIMIT).until(() -> Programs.run(request).output().strip(), page -> page.matches(pattern));
    }

    @Override
    public void close() {
        story.close();
    }
}
