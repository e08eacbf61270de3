package org.systole.core.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.BackupState;
import org.systole.core.transport.Messenger;

class SeedSearchTest {
    private static final NodeId SELF = new NodeId("node1");
    private static final NodeId RESTORED = new NodeId("node2");

    /** The first two requests time out. */
    private static final class SlowRestoredNode implements Messenger {
        private final AtomicInteger requests = new AtomicInteger();

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
            String response = question.length > 1 ? "<backup-state/>" : "";
            return requests.incrementAndGet() <= 2
                    ? CompletableFuture.failedFuture(new IOException("timed out"))
                    : CompletableFuture.completedFuture(response.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {}
    }

    @Test
    void aMemberThatDoesNotRespondMayHaveTheOnlyBackup(@TempDir Path base) throws Exception {
        NodeSettings settings = new NodeSettings(
                SELF,
                List.of(SELF, RESTORED),
                base,
                Duration.ofMillis(200),
                Duration.ofSeconds(20),
                Duration.ofSeconds(1),
                new NodeSettings.Transport.Unicast("", List.of("127.0.0.1"), 1),
                new KeyRing(1, new TreeMap<>(Map.of(1, "secret".getBytes(StandardCharsets.UTF_8)))));
        Incarnation first = new Incarnation("uuid", "boot", 1);
        NodeSnapshot now = new NodeSnapshot(
                SELF,
                ClusterState.empty(),
                new View(1, new TreeMap<>(Map.of(SELF, first, RESTORED, first))),
                new Leadership(1, Optional.of(SELF), true),
                false,
                Optional.empty(),
                List.of(),
                0,
                new Votes(2, 2));
        CompletableFuture<Event> found = new CompletableFuture<>();

        new SeedSearch(settings, () -> now, new Dispatch(SELF, null, new SlowRestoredNode()), found::complete).begin();

        assertThat(((Event.SeedFound) found.get()).cib().child(BackupState.ELEMENT))
                .isPresent();
    }
}
