package org.systole.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TetherTest {
    @TempDir
    Path directory;

    @Test
    void aProgramEndsWithItsPipeAlsoAfterCtrlC() throws Exception {
        Path script = directory.resolve("tether.sh");
        try (InputStream in = Bed.class.getResourceAsStream("tether.sh")) {
            Files.copy(in, script);
        }
        // setsid gives it a process group of its own, to which the signal goes as from a terminal.
        // env undoes an inherited "ignore SIGINT", with which this test could not fail.
        String command = "exec env --default-signal=INT setsid bash \"$0\" sh -c 'echo $$; exec sleep 600'";
        Process tether = new ProcessBuilder("sh", "-c", command, script.toString()).start();
        long pid = Long.parseLong(tether.inputReader().readLine());
        ProcessHandle program = ProcessHandle.of(pid).orElseThrow();
        try {
            int sent = new ProcessBuilder("bash", "-c", "kill -INT -- -" + tether.pid())
                    .start()
                    .waitFor();
            assertThat(sent).isZero();
            tether.getOutputStream().close();
            program.onExit().get(30, TimeUnit.SECONDS);
        } finally {
            program.destroyForcibly();
            tether.destroyForcibly();
        }
    }
}
