package org.systole.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;

class ZshCompletionTest {
    @Test
    void optionsSayWhatTheyDoAndWhatFollows() {
        Syntax command = new Syntax(
                "try",
                "tries",
                List.of("now NODE      at once"),
                List.of(Option.value('n', "node", "NODE", "a node's [name]: its own")),
                List.of());

        assertThat(ZshCompletion.of(List.of(command)))
                .startsWith("#compdef try\n")
                .contains("'now 1') _systole_nodes ;;")
                .contains("'(-n --node)'{'-n+','--node='}'[a node'\\''s \\[name\\]\\: its own]:NODE:_systole_nodes'");
    }

    /** Loads the file as the shell does when somebody presses the key, and has it list its options. */
    @Test
    void aShellTakesItForEveryCommand(@TempDir Path functions) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/zsh")), "skipped: there is no zsh here");
        Files.writeString(functions.resolve("_systole"), ZshCompletion.of(Main.commands()));
        String script = "_arguments() { print -l -- $service ${(M)@:#*--help*} }\nfpath=(" + functions
                + " $fpath)\nautoload -U _systole\nfor service in "
                + String.join(" ", Main.commands().stream().map(Syntax::program).toList()) + "; do _systole; done\n";

        Process zsh = new ProcessBuilder("/usr/bin/zsh", "-f", "-c", script)
                .redirectErrorStream(true)
                .start();

        List<String> printed =
                new String(zsh.getInputStream().readAllBytes()).lines().toList();
        assertThat(printed)
                .containsAll(Main.commands().stream().map(Syntax::program).toList());
        assertThat(printed.stream().filter(line -> line.endsWith("--help[print this help]")))
                .hasSameSizeAs(Main.commands());
    }

    @Test
    void theNodeCompletesParametersAndNeverGetsAValue() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/zsh")), "skipped: there is no zsh here");
        String script = ZshCompletion.of(Main.commands()) + """
        _systole_ask() { print -r -- "$*" >&2; print -l ip= op }
        compadd() { print -r -- "$*" }
        words=(systole stonith update pdu password=secret '') CURRENT=6
        _systole_next
        """;
        Process zsh = new ProcessBuilder("/usr/bin/zsh", "-f", "-c", script)
                .redirectErrorStream(true)
                .start();

        assertThat(zsh.getInputStream())
                .hasContent("systole complete -- stonith update pdu password=\n-S  -- ip=\n-- op\n");
    }
}
