package org.systole.web.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.core.console.Console.Reply;
import org.systole.support.CommandLines;

class CommandFormTest {
    @Test
    void aBatchHasItsValuesInTheInputAndShowsNoSecret() {
        List<String> first = List.of("stonith", "update", "pdu", "password=it's", "pin=1234", "key=");
        Map<String, String> form = new HashMap<>(Map.of(
                "batch", "yes", "1.0", "alert", "1.1", "recipient", "1.2", "http://a/hook", "secrets", "pin\nkey"));
        form.putAll(Map.of("yes", "yes", "reason", "-new", "preview", "yes"));
        for (int i = 0; i < first.size(); i++) {
            form.put("0." + i, first.get(i));
        }

        CommandForm command = CommandForm.of(form);

        assertThat(command.arguments()).containsExactly("systole", "batch", "--yes", "--reason=-new", "--dry-run");
        assertThat(command.input().lines().map(CommandLines::split))
                .containsExactly(first, List.of("alert", "recipient", "http://a/hook"));
        assertThat(command.shown())
                .startsWith("systole batch --yes <<'END'\n")
                .contains("password=***", "pin=***", "key=\n", "http://a/***")
                .doesNotContain("1234", "hook");
    }

    @Test
    void theInputOfACommandIsNotShown() {
        CommandForm command =
                CommandForm.of(Map.of("0.0", "user", "0.1", "password", "0.2", "ola", "input", "secret\n"));

        assertThat(command)
                .isEqualTo(new CommandForm(
                        List.of("systole", "user", "password", "ola"), "secret\n", "systole user password ola"));
    }

    @Test
    void aCommandWithoutADocumentStillHasATypedResult() {
        CommandResult result = CommandForm.of("nonsense").run((_, _) -> new Reply(64, "", "unknown subcommand\n"));

        assertThat(result.document()).contains("\"status\":{\"code\":64,\"errors\":[\"unknown subcommand\"]}");
    }

    @Test
    void aFormWithoutACommandIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> CommandForm.of(Map.of("1.0", "status")));
    }
}
