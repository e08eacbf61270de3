package org.systole.core.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

class SettingsKeeperTest {
    private static final NodeId A = new NodeId("a");

    @TempDir
    Path base;

    private final List<String> taken = new CopyOnWriteArrayList<>();
    private ClusterState state = ClusterState.empty();
    private long index;

    private ClusterState after(Entry entry) {
        state = Applier.apply(state, new Position(1, ++index), entry).state();
        return state;
    }

    private ClusterState added(String node, String address) {
        return after(new Entry.AddNode(new NodeId(node), List.of(address), false, "root", "test", 100));
    }

    @Test
    void theNewestNodesCountAndNotThoseOfLongAgo() throws IOException {
        Path file = base.resolve("ha.cf");
        Files.write(file, List.of("ucast eth0 10.0.0.1", "ucast eth0 10.0.0.2 # b", "physical b", "node a", "node b"));
        after(new Entry.Barrier(1, A, 100));
        after(new Entry.Seed("id", Element.of("cib"), List.of(A), 100));
        try (SettingsKeeper keeper =
                new SettingsKeeper(A, base, nodes -> {}, (pace, agreed) -> taken.add(pace + " " + agreed))) {
            keeper.applied(after(new Entry.Voters(1, new TreeSet<>(Set.of(A)), 100)));
            keeper.applied(added("b", "10.0.0.2"));
            keeper.applied(added("c", "10.0.0.3"));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> Files.readAllLines(file).contains("node c"));
            assertThat(Files.readAllLines(file))
                    .contains("physical b", "node b", "ucast eth0 10.0.0.2 # b", "ucast eth0 10.0.0.3 # c");
            assertThat(keeper.problem()).isEmpty();
            assertThat(taken).isEmpty();

            keeper.applied(after(new Entry.ChangeNodes(new Pace(1000, 5500), "root", "test", 100)));
            await().atMost(Duration.ofSeconds(30)).until(() -> taken.size() == 1);
            assertThat(Files.readAllLines(file)).contains("keepalive 1", "deadtime 5500ms", "node c");
            assertThat(taken.get(0))
                    .as("nobody runs who could go by other times")
                    .endsWith("true");
        }
    }

    @Test
    void aCommentInAnotherEncodingKeepsItsBytes() {
        byte[] saved = "# für\nnode a\n".getBytes(StandardCharsets.ISO_8859_1);
        List<String> next = List.of(FileText.lines(saved).get(0), "node a b");

        assertThat(SettingsKeeper.content(saved, next))
                .isEqualTo("# für\nnode a b\n".getBytes(StandardCharsets.ISO_8859_1));
    }
}
