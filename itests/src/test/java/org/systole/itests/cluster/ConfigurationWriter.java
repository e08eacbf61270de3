package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.BedException;
import org.systole.testbed.story.StoryCluster;

/** Changes the configuration of the PVFS2 example continuously, through each node in turn, until the cluster closes. */
final class ConfigurationWriter {
    private static final String CHANGE =
            "<cluster_property_set id='%1$s'><nvpair id='%1$s-value' name='%1$s' value='%2$s'/></cluster_property_set>";

    private final StoryCluster example;
    private final Bed bed;
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final Set<String> avoided = ConcurrentHashMap.newKeySet();
    private final Thread thread = new Thread(this::write, "writer");
    private volatile boolean stopped;

    private ConfigurationWriter(TestCluster cluster) {
        example = cluster.example();
        bed = cluster.bed();
    }

    /** Begins when all servers respond. */
    static ConfigurationWriter start(TestCluster cluster) throws InterruptedException {
        ConfigurationWriter writer = new ConfigurationWriter(cluster);
        writer.awaitAllServed("node1");
        cluster.bed().adopt(() -> writer.stopped = true);
        writer.thread.setDaemon(true);
        writer.thread.start();
        return writer;
    }

    /** Sends no more changes to this node. */
    void avoid(String node) {
        avoided.add(node);
    }

    private void write() {
        for (int change = 0; !stopped; change++) {
            List<String> nodes =
                    bed.nodes().stream().filter(node -> !avoided.contains(node)).toList();
            String node = nodes.get(change % nodes.size());
            String id = "change-" + change;
            if (bed.pid1(node).isPresent() && isAcknowledged(node, CHANGE.formatted(id, node))) {
                acknowledged.add(id);
            }
        }
    }

    private boolean isAcknowledged(String node, String xml) {
        try {
            return bed.exec(Duration.ofSeconds(15), node, "cibadmin", "-C", "-o", "crm_config", "-X", xml)
                            .exit()
                    == 0;
        } catch (BedException | UncheckedIOException powerLost) {
            return false;
        }
    }

    /** Waits until this many more changes are acknowledged. */
    void awaitChanges(int count) {
        int total = acknowledged.size() + count;
        await("acknowledged changes").atMost(LONG_LIMIT).until(acknowledged::size, size -> size >= total);
    }

    /** Stops writing. All servers must respond, none may have run twice, and this node must have every change. */
    void assertUnharmed(String node) throws InterruptedException {
        awaitAllServed(node);
        awaitChanges(3);
        stopped = true;
        thread.join(Duration.ofSeconds(30).toMillis());
        // The node applies a change a moment after another node has acknowledged it.
        await().atMost(LONG_LIMIT).untilAsserted(() -> {
            String cib = bed.exec(node, "cibadmin", "-Q").output();
            assertThat(acknowledged.stream().filter(id -> !cib.contains("\"" + id + "\"")))
                    .as("acknowledged changes that %s lacks", node)
                    .isEmpty();
        });
        assertThat(example.doublings()).isEmpty();
    }

    private void awaitAllServed(String node) throws InterruptedException {
        assertThat(example.awaitAllServed(LONG_LIMIT))
                .as(() -> "all servers respond: " + example.served() + "\n" + example.status(node))
                .isTrue();
    }
}
