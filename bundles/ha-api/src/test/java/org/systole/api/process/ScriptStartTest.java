package org.systole.api.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptStartTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path dir;

    private Command script(String name, String text) throws Exception {
        Path file = Files.writeString(dir.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return Command.of(file.toString());
    }

    @Test
    void aScriptAndWhatItRunsHaveNoSignalBlocked() throws Exception {
        Command agent = script("agent", "#!/bin/bash\ngrep SigBlk /proc/self/status; true\n");

        assertThat(agent.run(LIMIT).out()).matches("SigBlk:\\s+0+\n");
    }

    @Test
    void aScriptWithoutItsInterpreterIsStillReportedAsNotStarted() throws Exception {
        assertThat(script("agent", "#!/no/such/shell\n").run(LIMIT).notStarted())
                .isTrue();
    }

    @Test
    void aMissingInterpreterIsRecognizedBehindTheWrappersOfANode() throws Exception {
        script("agent", "#!/no/such/shell\n");
        String agent = dir.resolve("agent").toString();
        Files.writeString(Files.createDirectory(dir.resolve("self")).resolve("oom_score_adj"), "-900\n");
        List<String> words = new Ordinary(dir, "/usr/bin:/bin").words(List.of(agent));

        Command.Completed ended = Command.of(
                        words.getFirst(), words.subList(1, words.size()).toArray(String[]::new))
                .run(LIMIT);

        assertThat(Ordinary.couldNotExecute(agent, ended.exit(), ended.err())).isTrue();
        assertThat(Ordinary.couldNotExecute("/usr/bin/env", ended.exit(), ended.err()))
                .isFalse();
    }

    @Test
    void aScriptThatRanKeepsItsExitCode() throws Exception {
        assertThat(script("agent", "#!/bin/sh\n/usr/bin/env no-such-program\n")
                        .run(LIMIT)
                        .exit())
                .isEqualTo(127);
    }
}
