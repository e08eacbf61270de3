package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.AuditTrail.Change;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.node.AskingNodes;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.transport.Messenger;

/** Nodes whose messages arrive at once, or not at all. */
class AuditRoundsTest {
    @TempDir
    private Path base;

    private final Map<NodeId, AuditRounds> nodes = new ConcurrentHashMap<>();
    private final Map<NodeId, Consumer<View>> views = new ConcurrentHashMap<>();

    private final class Net implements Messenger {
        private final NodeId self;

        Net(NodeId self) {
            this.self = self;
        }

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
            assertThat(question[0]).isEqualTo(Dispatch.AUDIT);
            AuditRounds other = nodes.get(node);
            return other == null
                    ? CompletableFuture.failedFuture(new IOException(node + " does not answer"))
                    : other.answer(self, Arrays.copyOfRange(question, 1, question.length));
        }

        @Override
        public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
            throw new UnsupportedOperationException("the rounds answer by themselves");
        }
    }

    private void start(String name) {
        NodeId self = new NodeId(name);
        AuditRounds rounds =
                new AuditRounds(new AuditFiles(base.resolve(name), self), new Dispatch(self, null, new Net(self)));
        nodes.put(self, rounds);
        rounds.start(new Membership() {
            @Override
            public View view() {
                return new View(0, new TreeMap<>());
            }

            @Override
            public void listen(Consumer<View> listener) {
                views.put(self, listener);
            }
        });
        look();
    }

    private void stop(String name) {
        AuditRounds rounds = nodes.remove(new NodeId(name));
        views.remove(new NodeId(name));
        rounds.close();
        look();
    }

    /** Everybody sees who is there. */
    private void look() {
        TreeMap<NodeId, Incarnation> members = new TreeMap<>();
        nodes.keySet().forEach(n -> members.put(n, new Incarnation("life", "boot", 1)));
        views.values().forEach(v -> v.accept(new View(1, members)));
    }

    private void ask(String node, String what) {
        nodes.get(new NodeId(node))
                .keep(new Change(Instant.parse("2026-11-23T12:00:00Z"), "ana", "web", "10.0.0.1", what, "done"));
    }

    private void awaitEverywhere(String... whats) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(nodes.values())
                        .allSatisfy(n -> assertThat(whats(n)).containsExactlyInAnyOrder(whats)));
    }

    private static List<String> whats(AuditRounds rounds) {
        return rounds.all().stream()
                .map(k -> k.node() + " " + k.change().what())
                .toList();
    }

    @AfterEach
    void end() {
        nodes.values().forEach(AuditRounds::close);
    }

    @Test
    void everyNodeKnowsWhatWasAskedForAtAnyAlsoOneThatWasAway() {
        start("node1");
        start("node2");
        start("node3");
        ask("node1", "a");
        ask("node2", "b");
        awaitEverywhere("node1 a", "node2 b");

        stop("node3");
        ask("node1", "c");
        awaitEverywhere("node1 a", "node2 b", "node1 c");
        stop("node1");
        start("node3");

        awaitEverywhere("node1 a", "node2 b", "node1 c");
    }

    @Test
    void inALargeViewTheFirstThreeBringChangesToWhoComesAndWhoHasMadeOneTellsAll() {
        AskingNodes large = new AskingNodes(12);
        for (NodeId self : large.names()) {
            AuditFiles files = new AuditFiles(base.resolve(self.value()), self);
            nodes.put(self, new AuditRounds(files, new Dispatch(self, null, large.messenger(self))));
            large.answer(self, nodes.get(self)::answer);
        }
        ask("n10", "of the first");
        ask("n21", "of the last");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> whats(nodes.get(new NodeId("n21"))).size() == 1);

        nodes.values().forEach(rounds -> rounds.start(large));

        awaitEverywhere("n10 of the first", "n21 of the last");
        List<NodeId> quiet = large.names().subList(3, 11);
        assertThat(large.pairs()).noneMatch(quiet::containsAll);
    }

    @Test
    void whatExceedsOneMessageFollowsAtOnce() {
        start("node1");
        for (int change = 0; change < 300; change++) {
            ask("node1", change + "x".repeat(1900));
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> nodes.get(new NodeId("node1")).all().size() == 300);

        start("node2");

        await().atMost(Duration.ofSeconds(50)) // before the regular question
                .until(() -> nodes.get(new NodeId("node2")).all().size() == 300);
    }
}
