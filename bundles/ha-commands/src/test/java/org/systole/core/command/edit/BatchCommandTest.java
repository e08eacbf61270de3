package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.words.UsageError;
import org.systole.core.console.Order;
import org.systole.support.CommandLines;

/** Also covers {@link CommandLines}. */
class BatchCommandTest {
    private final EditedCluster cluster = new EditedCluster();

    @Test
    void appliesAllLinesAsOneChangeAndKeepsSecretsOutOfTheAuditLog() {
        FakeTerminal terminal = new FakeTerminal().file("-", """
                # a service
                resource create ip Address ip='a <b>' password=hunter2 --group web

                systole resource create app unit --group web  # the server
                constraint location web prefers node1
                """.replace("\n", "\r\n"));

        assertThat(cluster.execute("batch", terminal)).as(terminal.err()).isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().cib().attribute("epoch")).contains("2");
        assertThat(cluster.run("resource show web")).contains("a <b>", "app");
        assertThat(cluster.audit + terminal.out() + terminal.err()).doesNotContain("hunter2", "other users");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource create a unit",
                "resource create b \"unit",
                "resource create b \\",
                "drain --all",
                "resource create b unit --dry-run",
                "resource create b unit --safe",
                "resource create b Address ip=1 password=-"
            })
    void namesTheInvalidLineAndChangesNothing(String line) {
        FakeTerminal terminal = new FakeTerminal().file("lines", "resource create a unit\n" + line);

        assertThat(cluster.execute("batch -f lines", terminal)).isNotEqualTo(ExitCode.OK);

        assertThat(terminal.err()).contains("lines:2: ");
        assertThat(cluster.run("resource list")).isEmpty();
    }

    @Test
    void refusesTooManyLines() {
        FakeTerminal terminal = new FakeTerminal().file("-", "#\n".repeat(1001));
        assertThat(cluster.execute("batch", terminal)).isEqualTo(ExitCode.DATA);
    }

    @Test
    void readsBackWhatWasQuotedForAShell() throws UsageError {
        assertThat(CommandLines.split("a\\ b \"c\\\"\\d\" e#f")).containsExactly("a b", "c\"\\d", "e#f");
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            List<String> arguments = Stream.generate(() -> random.ints(random.nextInt(6), 0, 8)
                            .mapToObj(index -> "a '\"\\#$ü".substring(index, index + 1))
                            .collect(Collectors.joining()))
                    .limit(3)
                    .toList();
            assertThat(CommandLines.split(Order.line(arguments))).isEqualTo(arguments);
        }
    }
}
