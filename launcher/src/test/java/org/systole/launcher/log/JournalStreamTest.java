package org.systole.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class JournalStreamTest {
    @TempDir
    Path file;

    private List<String> log(String journal) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        LogSink sink = new LogSink(JournalStream.open(out, file, journal));
        LineLogger logger = new LineLogger("test", Level.INFO, Level.INFO, sink);
        logger.info("an agent printed ERROR \n<0>and this");
        logger.warn("warning");
        logger.error("error");
        assertThat(sink.flush(Duration.ofMinutes(1))).isTrue();
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void everyLineGetsThePriorityOfItsEntry() throws Exception {
        assertThat(log(Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino")))
                .map(line -> line.substring(0, 3))
                .containsExactly("<6>", "<6>", "<4>", "<3>");
    }

    @Test
    void anInheritedVariableChangesNothing() throws Exception {
        assertThat(log("0:0").get(0)).doesNotStartWith("<");
    }
}
