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
import org.systole.core.settings.NodeSettings;

/** A follower that receives nothing, but stays in the view because {@code deadtime} is long. */
@Tag("slow")
class SilentFollowerTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Together more than the 4 MB of flow control credits. */
    private static final int ENTRIES = 10;

    private static final String PAYLOAD = "x".repeat(500_000);

    @TempDir
    private Path base;

    private final FaultyNetwork network = new FaultyNetwork(1);
    private final RaftInvariants invariants = new RaftInvariants();
    private final List<FaultyNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        network.heal();
        nodes.parallelStream().forEach(FaultyNode::stop);
        network.close();
    }

    private static NodeSettings withLongDeadtime(NodeSettings usual) {
        Duration deadtime = Duration.ofMinutes(5);
        return new NodeSettings(
                usual.self(),
                usual.nodes(),
                usual.base(),
                usual.keepalive(),
                deadtime,
                deadtime,
                usual.transport(),
                usual.keys());
    }

    @Test
    void theLeaderKeepsCommittingAndTheFollowerCatchesUpLater() throws IOException {
        try (TestCluster addresses = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            for (int number = 1; number <= 3; number++) {
                NodeSettings settings = withLongDeadtime(addresses.settings(new NodeId("n" + number)));
                nodes.add(new FaultyNode(number, settings, 1, network, invariants));
                nodes.get(number - 1).start();
            }
        }
        await().atMost(LIMIT).until(() -> nodes.stream().allMatch(node -> node.viewSize() == 3));
        await().atMost(LIMIT).until(() -> {
            nodes.stream().filter(FaultyNode::leads).forEach(node -> node.propose("ready" + System.nanoTime()));
            return nodes.stream().allMatch(node -> node.entries().size() > 10);
        });
        FaultyNode leader = nodes.stream().filter(FaultyNode::leads).findFirst().orElseThrow();
        FaultyNode silent = nodes.get(leader.number % 3);

        network.cut((from, to) -> from == silent.number || to == silent.number);
        for (int number = 1; number <= ENTRIES; number++) {
            String entry = number + PAYLOAD;
            leader.propose(entry);
            await("entry " + number).atMost(LIMIT).until(() -> leader.entries().contains(entry));
        }

        assertThat(leader.viewSize()).isEqualTo(3);
        network.heal();
        await().atMost(LIMIT).until(() -> silent.entries().equals(leader.entries()));
        invariants.assertNoViolation();
    }
}
