package org.systole.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

class LogSinkTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    private LogSink sink() {
        return new LogSink(new PrintStream(console, true, StandardCharsets.UTF_8));
    }

    @Test
    void writesInOrderToTheConsoleAndToTheFile() throws Exception {
        LogSink sink = sink();
        sink.write("before");
        assertThat(sink.flush(SOON)).isTrue();
        sink.alsoTo(directory.resolve("log"), 1000, 2);
        sink.write("one");
        sink.write("two");

        assertThat(sink.flush(SOON)).isTrue();
        assertThat(console.toString(StandardCharsets.UTF_8)).isEqualToNormalizingNewlines("before\none\ntwo\n");
        assertThat(directory.resolve("log")).hasContent("one\ntwo");
    }

    @Test
    void neverWaitsForAConsoleThatTakesNothingAndCountsWhatIsLost() throws Exception {
        CountDownLatch began = new CountDownLatch(1);
        CountDownLatch takes = new CountDownLatch(1);
        PrintStream stuck = new PrintStream(
                new OutputStream() {
                    @Override
                    public void write(int b) throws IOException {
                        began.countDown();
                        try {
                            takes.await();
                        } catch (InterruptedException e) {
                            throw new IOException(e);
                        }
                        console.write(b);
                    }
                },
                true);
        LogSink sink = new LogSink(stuck);
        sink.write("line 0");
        assertThat(began.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        for (int i = 1; i < 25_000; i++) {
            sink.write("line " + i);
        }
        assertThat(sink.flush(Duration.ofMillis(50))).isFalse();

        takes.countDown();

        assertThat(sink.flush(SOON)).isTrue();
        assertThat(console.toString(StandardCharsets.UTF_8))
                .startsWith("line 0")
                .containsPattern("\\d+ log lines were dropped")
                .doesNotContain("line 24999");
    }

    @Test
    void removesTheZerosThatAPowerCutLeftAtTheEndOfTheFile() throws Exception {
        Path log = Files.writeString(directory.resolve("log"), "one\ntw" + "\0".repeat(20_000));
        LogSink sink = sink();
        sink.alsoTo(log, 100_000, 2);
        sink.write("three");
        assertThat(sink.flush(SOON)).isTrue();
        assertThat(Files.readString(log)).isEqualTo("one\ntw\nthree\n");
    }

    @Test
    void setsAFullFileAsideAndKeepsTheNewest() throws Exception {
        LogSink sink = sink();
        Path log = directory.resolve("log");
        sink.alsoTo(log, 10, 2);
        for (String line : new String[] {"11111111", "22222222", "33333333", "44444444"}) {
            sink.write(line);
        }
        assertThat(sink.flush(SOON)).isTrue();

        assertThat(log).hasContent("44444444");
        assertThat(directory.resolve("log.1")).hasContent("33333333");
        assertThat(directory.resolve("log.2")).hasContent("22222222");
        assertThat(Files.exists(directory.resolve("log.3"))).isFalse();
    }

    @Test
    void formatsOneLinePerEventAndTheTraceBelow() throws Exception {
        LogSink sink = sink();
        LineLogger logger = new LineLogger("org.systole.core.node.NodeLoop", Level.INFO, Level.INFO, sink);

        logger.debug("not said");
        logger.info("{} runs on {}", "web", "n1");
        logger.warn("failed", new IllegalStateException("boom"));
        assertThat(sink.flush(SOON)).isTrue();

        String text = console.toString(StandardCharsets.UTF_8);
        assertThat(text)
                .doesNotContain("not said")
                .containsPattern(
                        "(?m)^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}  INFO NodeLoop: web runs on n1$")
                .containsPattern("(?m)^.{23}  WARN NodeLoop: failed$")
                .contains("java.lang.IllegalStateException: boom")
                .contains("\tat org.systole.launcher.log.LogSinkTest");
    }

    @Test
    void isWhatSlf4jIsBoundTo() {
        assertThat(LoggerFactory.getLogger(LogSinkTest.class)).isInstanceOf(LineLogger.class);
    }

    @Test
    void detailsGoToTheFileAlone() throws Exception {
        LogSink sink = sink();
        sink.alsoTo(directory.resolve("log"), 1000, 2);
        LineLogger logger = new LineLogger("org.systole.cluster", Level.INFO, Level.DEBUG, sink);
        logger.debug("start web ended");
        logger.debug("start web ended");
        logger.trace("nobody asked for this");
        logger.info("web runs");

        assertThat(sink.flush(SOON)).isTrue();
        assertThat(lines()).singleElement().asString().endsWith("  INFO cluster: web runs");
        assertThat(Files.readAllLines(directory.resolve("log")))
                .hasSize(3)
                .anyMatch(line -> line.endsWith(" DEBUG cluster: start web ended"))
                .anyMatch(line -> line.contains("start web ended (again at "));
    }

    @Test
    void makesEntriesOfWhatIsPrinted() {
        java.util.List<String> lines = new java.util.ArrayList<>();
        PrintStream stream = LineStream.printStream(lines::add);

        stream.print("half ");
        stream.println("whole");
        stream.println();
        stream.print("begun");

        assertThat(lines).containsExactly("half whole");
    }

    @Test
    void writesTheSameLineOnceAMinuteAndCountsTheOthers() throws Exception {
        AtomicLong nanos = new AtomicLong();
        LogSink sink = new LogSink(new PrintStream(console, true, StandardCharsets.UTF_8), nanos::get);
        LineLogger logger = new LineLogger("org.systole.core.replication.ClusterNode", Level.INFO, Level.INFO, sink);
        LineLogger other = new LineLogger("org.systole.core.node.NodeLoop", Level.INFO, Level.INFO, sink);

        for (int i = 0; i < 3300; i++) {
            logger.warn("n3 could not join");
        }
        logger.warn("n4 could not join");
        logger.info("n3 could not join");
        other.warn("n3 could not join");
        await().atMost(SOON).until(() -> lines().size() == 4);
        nanos.addAndGet(Duration.ofSeconds(61).toNanos());

        await().atMost(SOON).until(() -> lines().size() == 5);
        assertThat(lines())
                .last()
                .asString()
                .matches(".{23}  WARN ClusterNode: n3 could not join \\(3299 times more, the last at .{23}\\)");
        logger.warn("n3 could not join");
        assertThat(sink.flush(SOON)).isTrue();
        assertThat(lines()).as("what is kept back is told at the end").hasSize(6);
        assertThat(lines().get(5)).contains("n3 could not join (again at ");
    }

    private List<String> lines() {
        return console.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void remembersALimitedNumberOfTextsAndLosesNone() {
        Repeats repeats = new Repeats();
        List<String> due = new ArrayList<>();
        for (int i = 0; i < 3 * Repeats.MOST; i++) {
            assertThat(repeats.isNews("now", "line " + i, i)).isTrue();
            assertThat(repeats.isNews("later", "line " + i, i)).isFalse();
            due.addAll(repeats.due(i));
        }

        assertThat(due).hasSize(2 * Repeats.MOST).startsWith("line 0 (again at later)");
        assertThat(repeats.rest()).hasSize(Repeats.MOST);
        assertThat(repeats.hasMore()).isFalse();
    }
}
