package org.systole.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Words typed into a real bash, beside commands that answer as a node would. */
class BashCompletionTest {
    @TempDir
    Path bin;

    private Path completion;

    @BeforeEach
    void install() throws IOException {
        completion = Files.writeString(bin.resolve("completion"), BashCompletion.of(Main.commands()));
        program("systole", "");
        program("crm_mon", "");
        program("crm_node", "1 node1 member\n2 node2 lost\n");
        program("crm_resource", "web\n$(touch harm)\nweb-address\n");
    }

    private void program(String name, String answer) throws IOException {
        Path program = Files.writeString(bin.resolve(name), "#!/bin/sh\ncat <<'END'\n" + answer + "END\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }

    /** What is offered for the last word. */
    private List<String> offered(String... words) throws Exception {
        String typed = List.of(words).stream().map(w -> "'" + w + "'").collect(Collectors.joining(" "));
        String script = "PATH=" + bin + ":$PATH\ncompopt() { echo \"files\"; }\n. " + completion + "\nCOMP_WORDS=("
                + typed + ")\nCOMP_CWORD=$((${#COMP_WORDS[@]} - 1))\n"
                + "COMP_LINE=${COMP_WORDS[*]}\nCOMP_POINT=${#COMP_LINE}\nCOMP_WORDBREAKS=:=\n"
                + "_systole \"${COMP_WORDS[0]}\" \"${COMP_WORDS[COMP_CWORD]}\" \"${COMP_WORDS[COMP_CWORD - 1]}\"\n"
                + "printf '%s\\n' \"${COMPREPLY[@]}\"\n";
        Process bash = new ProcessBuilder("bash", "-c", script)
                .directory(bin.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(bash.getInputStream().readAllBytes())
                .lines()
                .filter(l -> !l.isEmpty())
                .toList();
    }

    @Test
    void verbsThenWhatTheyAreAbout() throws Exception {
        assertThat(offered("systole", "st")).containsExactly("status", "stonith", "standby");
        assertThat(offered("systole", "why", "web")).containsExactly("web", "web-address");
        assertThat(offered("systole", "move", "web", "")).containsExactly("node1", "node2");
        assertThat(offered("systole", "online", "")).containsExactly("node1", "node2");
        assertThat(offered("systole", "config", "")).contains("history", "diff", "rollback");
    }

    @Test
    void optionsAndTheirArguments() throws Exception {
        assertThat(offered("crm_mon", "--output-")).containsExactly("--output-as", "--output-to");
        assertThat(offered("crm_mon", "--output-as", "=", "x")).containsExactly("xml");
        assertThat(offered("crm_mon", "--output-to", "")).containsExactly("files");
        assertThat(offered("crm_resource", "-r", "web-")).containsExactly("web-address");
    }

    @Test
    void namesAreNeverReadByTheShell() throws Exception {
        assertThat(offered("systole", "why", "$")).containsExactly("$(touch harm)");
        assertThat(bin.resolve("harm")).doesNotExist();
    }

    @Test
    void theNodeCompletesAgentsAndNeverGetsAValue() throws Exception {
        Files.writeString(
                bin.resolve("systole"), "#!/bin/sh\necho \"$*\" >> asked\necho ocf:heartbeat:IPaddr2\necho op\n");

        assertThat(offered("systole", "resource", "create", "ip", "ocf:heartbeat:I"))
                .containsExactly("IPaddr2");
        assertThat(offered("systole", "stonith", "update", "pdu", "password=secret", "op"))
                .containsExactly("op");
        assertThat(offered("systole", "stonith", "update", "pdu", "password=\"top secret\"", "op"))
                .isEmpty();
        assertThat(bin.resolve("asked"))
                .hasContent("complete -- resource create ip\ncomplete -- stonith update pdu password=\n");
    }
}
