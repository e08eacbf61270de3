package org.systole.core.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MaskedFailureTest {
    @Test
    void theTraceHasClassesAndFramesButNoParameterValues() {
        Throwable failure = new IllegalStateException("login as admin", new IOException("admin-secret is wrong"));
        StringWriter trace = new StringWriter();

        MaskedFailure.of(failure, Map.of("user", "admin", "pin", "admin-secret"))
                .printStackTrace(new PrintWriter(trace));

        assertThat(trace.toString())
                .startsWith("java.lang.IllegalStateException: login as ${user}")
                .contains(
                        "Caused by: java.io.IOException: ${pin} is wrong",
                        "at " + getClass().getName())
                .doesNotContain("secret");
    }
}
