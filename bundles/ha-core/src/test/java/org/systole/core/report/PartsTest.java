package org.systole.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Part;
import org.systole.core.command.NodeReports.Wanted;

/** A node's part of a report: cut to the time and the room there is, sent in pieces, read with suspicion. */
class PartsTest {
    private static final Instant NOW = Instant.parse("2030-01-31T12:00:00Z");
    private static final Wanted WANTED = new Wanted(NOW.minusSeconds(60), NOW, 200_000);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path base;

    @Test
    void comesPieceByPieceOnce() throws IOException {
        byte[] content = new byte[PreparedParts.PIECE * 2 + 5];
        new Random(1).nextBytes(content);
        PackedFile file = PackedFile.of("random", 0, content);
        PreparedParts parts = new PreparedParts((_, files) -> files.accept(file), LIMIT);
        PreparedParts.Ready ready =
                PreparedParts.ready(parts.answer(PreparedParts.prepare(WANTED)).join());
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (all.size() < ready.length()) {
            all.writeBytes(parts.answer(PreparedParts.fetch(ready, all.size())).join());
        }
        assertThat(all.toByteArray()).isEqualTo(PartCodec.encode(new Part(List.of(file), "")));
        assertThat(parts.answer(PreparedParts.fetch(ready, 0)))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("try again");
    }

    private static void hang(CountDownLatch end) {
        try {
            end.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aSlowNodeSendsTheFilesThatAreReadyAndStopsWorking() {
        CountDownLatch end = new CountDownLatch(1);
        CompletableFuture<Boolean> continued = new CompletableFuture<>();
        PreparedParts parts = new PreparedParts(
                (_, files) -> {
                    files.accept(PackedFile.of("systole.log", 0, new byte[1]));
                    hang(end);
                    try {
                        files.accept(PackedFile.of("cib.xml", 0, new byte[1]));
                        continued.complete(true);
                    } finally {
                        continued.complete(false);
                    }
                },
                Duration.ofSeconds(2));

        Part part = PartCodec.decode(parts.make(WANTED).join());
        end.countDown();

        assertThat(part.files()).extracting(PackedFile::name).containsExactly("systole.log");
        assertThat(part.trouble()).isEqualTo("it could not collect all its files within 2 s");
        assertThat(continued.join()).isFalse();
    }

    @Test
    void theStateAndTheLogComeFirst() {
        NodeFolder.Live live =
                new NodeFolder.Live(List.of(), Element.of("cib"), new TreeMap<>(Map.of("state.txt", "quorum")));

        assertThat(NodeFolder.running(base, () -> live).files(WANTED))
                .extracting(PackedFile::name)
                .startsWith("state.txt", "systole.log")
                .endsWith("cib.xml");
    }

    @Test
    void doesNotPileUpWorkThatHangs() {
        CountDownLatch end = new CountDownLatch(1);
        PreparedParts parts = new PreparedParts((_, _) -> hang(end), LIMIT);
        CompletableFuture<byte[]> first = parts.make(WANTED);
        CompletableFuture<byte[]> second = parts.make(WANTED);
        assertThat(parts.make(WANTED))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("other reports");
        end.countDown();
        assertThat(CompletableFuture.allOf(first, second)).succeedsWithin(Duration.ofSeconds(10));
    }

    @Test
    void whatMakesNoSenseIsRefusedInASentence() {
        Random random = new Random(7);
        PreparedParts parts = new PreparedParts((_, _) -> {}, LIMIT);
        byte[] good = PartCodec.encode(new Part(List.of(PackedFile.of("a/b.txt", 5, new byte[100])), "it is slow"));
        for (int round = 0; round < 2000; round++) {
            byte[] bad = good.clone();
            for (int i = 0; i <= random.nextInt(4); i++) {
                bad[random.nextInt(bad.length)] = (byte) random.nextInt(256);
            }
            try {
                for (PackedFile file : PartCodec.decode(bad).files()) {
                    assertThat(file.name()).doesNotContain("..", "//").doesNotStartWith("/");
                    file.content();
                }
            } catch (IOException e) {
                assertThat(e).hasMessageMatching("(?s).+");
            }
            byte[] question = new byte[random.nextInt(24)];
            random.nextBytes(question);
            parts.answer(question).handle((answer, e) -> {
                assertThat(e == null || e instanceof IOException).isTrue();
                return null;
            });
        }
        Part outside = new Part(List.of(new PackedFile("../../etc/passwd", 0, new byte[0])), "");
        assertThat(PartCodec.decode(PartCodec.encode(outside)))
                .isEqualTo(new Part(List.of(), "its response contains an invalid file name"));
    }

    @Test
    void aLongLogIsCutToItsNewestLines() throws IOException {
        Files.createDirectories(base.resolve("var/log"));
        StringBuilder log = new StringBuilder();
        Random random = new Random(3);
        String time = java.time.format.DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS")
                .format(NOW.minusSeconds(5).atZone(java.time.ZoneId.systemDefault()));
        for (int i = 0; i < 20_000; i++) {
            log.append(time)
                    .append("  INFO line ")
                    .append(i)
                    .append(' ')
                    .append(random.nextLong())
                    .append('\n');
        }
        Path file = Files.writeString(base.resolve("var/log/systole.log"), log);
        Files.setLastModifiedTime(file, java.nio.file.attribute.FileTime.from(NOW));
        List<PackedFile> files = NodeFolder.stopped(base).files(WANTED);
        assertThat(files.stream().mapToInt(f -> f.packed().length).sum()).isLessThan(WANTED.largest() + 1000);
        PackedFile kept = files.stream()
                .filter(f -> f.name().equals("systole.log"))
                .findFirst()
                .orElseThrow();
        assertThat(new String(kept.content(), StandardCharsets.UTF_8))
                .startsWith("(")
                .contains("are omitted because of the size limit", "line 19999 ")
                .doesNotContain("line 0 ");
    }

    @Test
    void linesOfOneTimeAreFoundAlsoInWhatWasSetAside() throws IOException {
        Files.writeString(
                base.resolve("a.log"),
                "2030-01-31 11:59:30.000  INFO new\n2030-01-31 12:00:01.000  INFO later\n  more\n");
        Files.writeString(
                base.resolve("a.log.1"),
                "2030-01-31 11:00:00.000  INFO old\n2030-01-31T11:59:10Z user=x\n  and more\n");
        for (String name : List.of("a.log", "a.log.1")) {
            Files.setLastModifiedTime(base.resolve(name), java.nio.file.attribute.FileTime.from(NOW));
        }
        assertThat(LogExcerpt.of(base.resolve("a.log"), NOW.minusSeconds(60), NOW, ZoneOffset.UTC, 1000))
                .isEqualTo("2030-01-31T11:59:10Z user=x\n  and more\n2030-01-31 11:59:30.000  INFO new\n");
    }
}
