package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConformanceRunTest {
    @Test
    void missingFailedAndEmptyRecordingsAreNoAgreement(@TempDir Path directory) throws IOException {
        ConformanceRun run = new ConformanceRun(directory, List.of(Scenario.parse("x\napply\nexpect a start")));
        assertThat(ConformanceRun.unexplained(run.differences())).hasSize(2);

        Files.writeString(
                Files.createDirectories(directory.resolve("pacemaker/x")).resolve("error"), "rejected");
        Files.writeString(
                Files.createDirectories(directory.resolve("systole/x")).resolve("journal"), "step 1\n");

        assertThat(ConformanceRun.unexplained(run.differences()))
                .containsExactly("x failed on pacemaker: rejected", "x/1 unmet on systole: a start");
    }
}
