package org.systole.core.node.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Part;
import org.systole.core.command.NodeReports.Wanted;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.report.NodeFolder;
import org.systole.core.report.PreparedParts;
import org.systole.core.transport.Messenger;

/** One node's trouble is told, and keeps nothing of the others back. */
class ReportRoundsTest {
    private static final Wanted WANTED = new Wanted(Instant.EPOCH, Instant.now().plusSeconds(60), 500_000);

    @TempDir
    private Path base;

    /** How each of the others behaves. */
    private Messenger messenger(Map<String, Function<byte[], CompletableFuture<byte[]>>> others) {
        return new Messenger() {
            @Override
            public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
                assertThat(question[0]).isEqualTo(Dispatch.REPORTS);
                return others.containsKey(node.value())
                        ? others.get(node.value()).apply(Arrays.copyOfRange(question, 1, question.length))
                        : CompletableFuture.failedFuture(new NotSent(node));
            }

            @Override
            public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer) {
                throw new UnsupportedOperationException("nobody asks here");
            }
        };
    }

    @Test
    void theFilesThatArrivedBeforeAFailureAreKept() {
        byte[] plan = new byte[2 * PreparedParts.PIECE];
        new Random(1).nextBytes(plan);
        PreparedParts parts = new PreparedParts(
                (_, files) -> List.of(PackedFile.of("systole.log", 0, new byte[9]), PackedFile.of("plans/1", 0, plan))
                        .forEach(files),
                Duration.ofMinutes(1));
        AtomicInteger questions = new AtomicInteger();
        NodeId other = new NodeId("n2");
        Dispatch dispatch = new Dispatch(
                new NodeId("n1"),
                null,
                messenger(Map.of(
                        "n2",
                        question -> questions.incrementAndGet() <= 2
                                ? parts.answer(question)
                                : CompletableFuture.failedFuture(new Messenger.NotSent(other)))));

        Part part = new ReportRounds(new NodeId("n1"), dispatch, NodeFolder.stopped(base))
                .ask(Set.of(other), WANTED)
                .get(other)
                .join();

        assertThat(part.files()).extracting(PackedFile::name).containsExactly("systole.log");
        assertThat(part.trouble()).isEqualTo("n2 is not in this node's view");
    }

    @Test
    void whoHangsOrSendsNonsenseIsNamed() throws IOException {
        Files.writeString(base.resolve("ha.cf"), "node n1 n2\n");
        NodeFolder folder = NodeFolder.stopped(base);
        PreparedParts good = new PreparedParts(folder::collect, Duration.ofMinutes(1));
        Dispatch dispatch = new Dispatch(
                new NodeId("n1"),
                null,
                messenger(Map.of(
                        "n2", good::answer,
                        "n3", question -> new CompletableFuture<>(),
                        "n4", question -> CompletableFuture.completedFuture(new byte[12]),
                        "n5", question -> CompletableFuture.completedFuture("old".getBytes()))));
        ReportRounds rounds = new ReportRounds(new NodeId("n1"), dispatch, folder, Duration.ofSeconds(8));

        SortedMap<NodeId, CompletableFuture<Part>> asked = rounds.ask(
                Set.of(
                        new NodeId("n1"),
                        new NodeId("n2"),
                        new NodeId("n3"),
                        new NodeId("n4"),
                        new NodeId("n5"),
                        new NodeId("n6")),
                WANTED);
        SortedMap<NodeId, Part> parts = new TreeMap<>();
        asked.forEach((node, part) -> parts.put(node, part.join()));

        for (String node : Set.of("n1", "n2")) {
            assertThat(parts.get(new NodeId(node)).files())
                    .as(parts.get(new NodeId(node)).trouble())
                    .anyMatch(file -> file.name().equals("ha.cf"));
        }
        assertThat(parts.get(new NodeId("n3")).trouble()).isEqualTo("it did not send a complete response within 8 s");
        assertThat(parts.get(new NodeId("n4")).trouble()).isEqualTo("it announced an invalid size of 0 bytes");
        assertThat(parts.get(new NodeId("n5")).trouble()).isEqualTo("its response has an invalid length of 3 bytes");
        assertThat(parts.get(new NodeId("n6")).trouble()).isEqualTo("n6 is not in this node's view");
    }
}
