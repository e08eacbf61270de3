package org.systole.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code NodeLogsOnFailureIT} covers the logs of real beds. */
class NodeLogsTest {
    @TempDir
    Path directory;

    @Test
    void keepsTheLastLines() throws IOException {
        Path log = Files.writeString(directory.resolve("log"), "one\ntwo\nthree\n");

        assertThat(NodeLogs.tail(log, 2)).isEqualTo("two\nthree\n");
        assertThat(NodeLogs.tail(log, 9)).isEqualTo("one\ntwo\nthree\n");
    }

    @Test
    void readsALogThatEndsInsideACharacter() throws IOException {
        Path log = Files.write(directory.resolve("log"), new byte[] {'c', 'u', 't', (byte) 0xC3});

        assertThat(NodeLogs.tail(log, 1)).startsWith("cut");
    }

    @Test
    void reportsAMissingLogWithoutHidingTheTestsFailure() {
        assertThat(NodeLogs.tail(directory.resolve("absent"), 1)).contains("cannot read the log", "absent");
    }
}
