package org.systole.launcher.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class LoggersTest {
    private final Loggers loggers =
            new Loggers(new LogSink(new PrintStream(OutputStream.nullOutputStream())), Threshold.parse("org.b=WARN"));

    @Test
    void aChangeReachesExistingAndLaterLoggersOfThePrefix() {
        Logger existing = loggers.getLogger("org.a.One");
        Logger other = loggers.getLogger("org.c.One");

        loggers.setLevel("org.a", Optional.of("TRACE"));

        assertThat(existing.isTraceEnabled()).isTrue();
        assertThat(loggers.getLogger("org.a.Two").isTraceEnabled()).isTrue();
        assertThat(other.isDebugEnabled()).isFalse();
    }

    @Test
    void withoutALevelAPrefixReturnsToTheInitialOne() {
        Logger logger = loggers.getLogger("org.a.One");
        for (String prefix : new String[] {"", "org.a", "org.b"}) {
            loggers.setLevel(prefix, Optional.of("DEBUG"));
            assertThat(loggers.levels()).containsEntry(prefix, "DEBUG");
            loggers.setLevel(prefix, Optional.empty());
        }

        assertThat(loggers.levels()).isEqualTo(Map.of("", "INFO", "org.b", "WARN"));
        assertThat(logger.isDebugEnabled()).isFalse();
    }
}
