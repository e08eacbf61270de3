package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.replication.storage.LogStore;

/** A leader that hears heartbeats, but no acknowledgements: they wait behind a message that never arrives. */
@Tag("slow")
class BlockedLeaderTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @TempDir
    private Path base;

    private final FaultyNetwork network = new FaultyNetwork(1);
    private final List<FaultyNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        network.heal();
        nodes.parallelStream().forEach(FaultyNode::stop);
        network.close();
    }

    @Test
    void itIsReplacedAndStaysInTheView() throws IOException {
        RaftInvariants invariants = new RaftInvariants();
        try (TestCluster addresses = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            for (int number = 1; number <= 3; number++) {
                nodes.add(new FaultyNode(number, addresses.settings(new NodeId("n" + number)), 1, network, invariants));
            }
        }
        for (FaultyNode node : nodes) {
            node.start();
        }
        await().atMost(LIMIT).until(() -> nodes.stream().allMatch(node -> node.viewSize() == 3));
        await().atMost(LIMIT).until(() -> nodes.stream().anyMatch(FaultyNode::leads));
        FaultyNode leader = nodes.stream().filter(FaultyNode::leads).findFirst().orElseThrow();
        List<FaultyNode> others =
                nodes.stream().filter(node -> !node.equals(leader)).toList();
        leader.propose("first");
        await().atMost(LIMIT)
                .until(() -> nodes.stream().allMatch(node -> node.entries().contains("first")));
        int number = nodes.indexOf(leader) + 1;

        network.loseLargeMessagesTo(number);
        others.forEach(node -> node.send(new NodeId("n" + number), new byte[2 * FaultyNetwork.LARGE]));
        leader.propose("blocked");

        await().atMost(LIMIT).until(() -> others.stream().anyMatch(FaultyNode::leads));
        assertThat(nodes)
                .as("no disk is blamed")
                .allMatch(node -> node.stalledMembers().isEmpty());
        others.forEach(node -> node.propose("second"));
        await().atMost(LIMIT).until(() -> others.get(0).entries().contains("second"));
        assertThat(nodes).allMatch(node -> node.viewSize() == 3);
    }
}
