package org.systole.launcher.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

class StateMessagesTest {
    private static final String ALONE = "SY-1013 n1 sees [n1]";
    private static final String TOGETHER = "SY-1013 n1 sees [n1, n2]";
    private static final String NO_QUORUM = "SY-1014 no quorum";

    /** Logs the messages within one minute, and returns what was written, without prefixes and times. */
    private static List<String> written(String... messages) throws InterruptedException {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        LogSink sink = new LogSink(new PrintStream(console, true, UTF_8), () -> 0);
        LineLogger logger = new LineLogger("org.systole.cluster", Level.INFO, Level.INFO, sink);
        List.of(messages).forEach(logger::info);
        assertThat(sink.flush(Duration.ofMinutes(1))).isTrue();
        return console.toString(UTF_8)
                .lines()
                .map(line -> line.replaceFirst(".*? cluster: ", "").replaceFirst(" at .*\\)", ")"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                ALONE + "|" + TOGETHER,
                NO_QUORUM + "|SY-1012 leader of term 2: n1",
                NO_QUORUM + "|SY-1015 quorum regained",
                "SY-1508 no longer feeding the watchdog|SY-1509 feeding the watchdog again"
            })
    void everyChangeIsWrittenInOrder(String first, String second) throws InterruptedException {
        assertThat(written(first, second, first, second, first)).containsExactly(first, second, first, second, first);
    }

    @Test
    void repetitionsOfAStateAreReportedBeforeItChanges() throws InterruptedException {
        assertThat(written(ALONE, ALONE, TOGETHER)).containsExactly(ALONE, ALONE + " (again)", TOGETHER);
    }

    @Test
    void messagesAboutDifferentStatesDoNotSupersedeEachOther() throws InterruptedException {
        assertThat(written(ALONE, NO_QUORUM, ALONE, NO_QUORUM))
                .containsExactly(ALONE, NO_QUORUM, ALONE + " (again)", NO_QUORUM + " (again)");
    }

    @Test
    void aCodeInsideAnotherMessageIsOnlyText() throws InterruptedException {
        String output = "agent output:  INFO cluster: " + TOGETHER;

        assertThat(written(ALONE, output, ALONE)).containsExactly(ALONE, output, ALONE + " (again)");
    }
}
