package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;

/** Runs the commands of a database recipe on the pair of the quick start. The recipes have the same six blocks. */
final class DatabasePage {
    private static final int CHECK = 4;
    private static final int BRING_BACK = 5;

    private final TestCluster cluster;
    private final QuickstartSteps steps;
    private final List<Block> blocks;
    private final String standIns;

    /** @param standIns shell functions for what the test bed lacks, such as the package's installation */
    DatabasePage(TestCluster cluster, String page, String standIns) {
        this.cluster = cluster;
        this.steps = new QuickstartSteps(cluster);
        this.blocks = Page.of(page).blocks();
        this.standIns = standIns;
    }

    /** Follows the page until the replica is in sync, and returns the primary. */
    String create() throws IOException {
        assertThat(blocks.stream().map(Block::where))
                .containsExactly("every node", "node1", "node2", "node1", "the primary", "the node that failed");
        steps.createCluster();
        steps.type(3);
        cluster.onEachNode(node -> type(node, 0));
        type("node1", 1);
        String password = Files.readString(cluster.bed().inside("node1", "/var/tmp/password"));
        Files.writeString(cluster.bed().inside("node2", "/var/tmp/password"), password);
        type("node2", 2);
        type("node1", 3);
        String primary = awaitReplication();
        assertThat(steps.run("node1", "cibadmin -Q; cat /var/lib/systole/var/log/*.log"))
                .doesNotContain(password.strip());
        return primary;
    }

    /** Waits until the page's check passes on the node that has the address, and returns that node. */
    String awaitReplication() {
        Block check = blocks.get(CHECK);
        await().atMost(TestCluster.LONG_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    List<String> holders = holders();
                    assertThat(holders).as(() -> cluster.status().text("node1")).hasSize(1);
                    String printed =
                            cluster.run(holders.get(0), check.commands()).text();
                    assertThat(check.missing(printed))
                            .as(() -> printed + cluster.status().text("node1"))
                            .isEmpty();
                });
        steps.awaitHealthy();
        return holders().get(0);
    }

    /**
     * Cuts the primary's power under the client, checks that nothing is lost, and brings that node back as the replica.
     *
     * @param rows the client's numbers on a node
     */
    void cutPrimary(CommittingClient client, Function<String, String> rows) throws IOException {
        String old = awaitReplication();
        String next = other(old);
        client.awaitCommits();
        long fencings = switchedOn(old);
        cluster.bed().powerCut(old);
        await().atMost(TestCluster.LONG_LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(hasAddress(next))
                        .as(() -> cluster.status().text(next))
                        .isTrue());
        client.awaitCommits();
        client.awaitAllIn(() -> rows.apply(next));

        startAfterFencing(old, fencings);
        type(old, BRING_BACK);
        assertThat(awaitReplication()).isEqualTo(next);
        client.awaitCommits();
        client.awaitAllIn(() -> rows.apply(old));
    }

    /** The primary must continue alone, and the replica must catch up by itself. */
    void cutReplica(CommittingClient client, Function<String, String> rows) throws IOException {
        String primary = awaitReplication();
        String replica = other(primary);
        long fencings = switchedOn(replica);
        cluster.bed().powerCut(replica);
        client.awaitCommits();
        startAfterFencing(replica, fencings);
        assertThat(awaitReplication()).isEqualTo(primary);
        client.awaitAllIn(() -> rows.apply(replica));
    }

    /** @param before how often the power strip had switched the node on before the cut */
    private void startAfterFencing(String node, long before) {
        await().atMost(TestCluster.LIMIT).until(() -> switchedOn(node) > before);
        cluster.startSoftware(node);
        cluster.status().awaitAllOnline();
    }

    private long switchedOn(String node) {
        return cluster.bed().powerEvents().stream()
                .filter(event -> event.on() && event.node().equals(node))
                .count();
    }

    static String other(String node) {
        return node.equals("node1") ? "node2" : "node1";
    }

    String address() {
        return cluster.bed().addresses().virtual(0);
    }

    private List<String> holders() {
        return cluster.members().stream().filter(this::hasAddress).toList();
    }

    private boolean hasAddress(String node) {
        return cluster.require(node, "ip -o addr").contains(" " + address() + "/");
    }

    private void type(String node, int block) {
        steps.run(
                node,
                "set -o pipefail\n" + standIns
                        + steps.withOwnAddresses(blocks.get(block).commands()));
    }
}
