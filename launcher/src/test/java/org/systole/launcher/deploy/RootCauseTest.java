package org.systole.launcher.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class RootCauseTest {
    private final Exception failure =
            new IllegalStateException("outer", new RuntimeException("middle", new IOException("no\nlicense")));

    @Test
    void namesTheInnermostCauseInOneLine() {
        assertThat(RootCause.of(failure)).isEqualTo("java.io.IOException: no license");
    }

    @Test
    void findsItInAPrintedStackTrace() {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));

        assertThat(RootCause.ofStackTrace(trace.toString())).isEqualTo("java.io.IOException: no license");
    }

    @Test
    void dropsBundleNumbersAndShortensLongTexts() {
        assertThat(RootCause.oneLine("a [30](R 30.0) and b [4]")).isEqualTo("a and b");
        assertThat(RootCause.oneLine("x".repeat(1000))).hasSize(303);
    }
}
