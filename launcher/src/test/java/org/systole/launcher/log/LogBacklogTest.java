package org.systole.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBacklogTest {
    private final List<String> written = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private boolean full;

    private void write(byte[] bytes) throws IOException {
        if (full) {
            throw new IOException("full");
        }
        written.add(new String(bytes, StandardCharsets.UTF_8).strip());
    }

    @Test
    void theNewestLinesAreWrittenWhenSpaceReturns() {
        LogBacklog backlog = new LogBacklog(this::write, 10, reports::add);
        backlog.write("longer than the limit");
        full = true;
        List.of("one", "two", "three", "four").forEach(backlog::write);
        assertThat(backlog.isEmpty()).isFalse();

        full = false;
        backlog.flush();

        assertThat(written)
                .containsExactly(
                        "longer than the limit",
                        "2 log lines were dropped: the log file could not be written",
                        "three",
                        "four");
        assertThat(reports).singleElement().asString().startsWith("SY-1024");
        assertThat(backlog.isEmpty()).isTrue();
    }
}
