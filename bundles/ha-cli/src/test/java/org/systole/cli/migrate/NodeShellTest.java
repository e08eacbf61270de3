package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.support.CommandLines;

class NodeShellTest {
    /** Like ssh, it gives its second argument to another shell. */
    private final NodeShell shell = new NodeShell("n1", "sh -c 'eval \"$1\"'", Duration.ofMinutes(1));

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void passesTextAndLargeInputUnchanged(String node) {
        String text = "it's $(a) \"b\" \\ `c`\n";
        assertThat(shell.require(node, "printf %s " + CommandLines.quote(text))).isEqualTo(text);
        assertThat(shell.require(node, "cat", "x".repeat(3_000_000))).hasSize(3_000_000);
    }

    @Test
    void distinguishesAFailedLoginFromAFailedCommand() {
        assertThatThrownBy(() -> shell.run("n2", "exit 255", "")).hasMessageStartingWith("cannot log in to n2");
        assertThatThrownBy(() -> shell.require("n2", "echo why >&2; false; true"))
                .hasMessageEndingWith("exit code 1: why");
    }

    @Test
    void boundsCommandsAndWaits() {
        NodeShell impatient = new NodeShell("n1", "false", Duration.ofMillis(200));
        assertThatThrownBy(() -> impatient.require("n1", "sleep 30")).hasMessageContaining("did not end");
        assertThatThrownBy(() -> impatient.await(() -> Optional.of("still busy")))
                .hasMessageEndingWith("still busy");
    }
}
