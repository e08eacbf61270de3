package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands as a shell starts them, with the output of one as the input of the next. */
class PipeTest {
    private static final long LIMIT = 100;

    @TempDir
    private Path directory;

    private ProcessBuilder command(String... words) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        builder.command().addAll(List.of(words));
        builder.environment().put("CIB_file", directory.resolve("cib.xml").toString());
        return builder.redirectError(directory.resolve(words[0] + ".err").toFile());
    }

    private String run(ProcessBuilder... commands) throws IOException, InterruptedException {
        List<Process> processes = ProcessBuilder.startPipeline(List.of(commands));
        Process last = processes.get(processes.size() - 1);
        String out = new String(last.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        for (Process process : processes) {
            assertThat(process.waitFor(LIMIT, TimeUnit.SECONDS)).isTrue();
        }
        return last.exitValue() + " " + out;
    }

    @Test
    void whatOneCommandPrintsAnotherReads() throws Exception {
        Files.writeString(directory.resolve("cib.xml"), """
                <cib admin_epoch="0" epoch="3" num_updates="0" validate-with="pacemaker-3.9">
                  <configuration>
                    <crm_config/>
                    <nodes/>
                    <resources>
                      <primitive id="mail" class="ocf" provider="heartbeat" type="MailTo"/>
                    </resources>
                    <constraints/>
                  </configuration>
                  <status/>
                </cib>
                """);

        String answer = run(command("cibadmin", "-Q"), command("crm_verify", "-V", "-p"));

        assertThat(directory.resolve("crm_verify.err")).content().doesNotContain("seek");
        assertThat(answer).startsWith("0 ");
    }
}
