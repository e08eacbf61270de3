package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

class MigrateCommandTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--force",
                "takeover --dry-run",
                "takeover back",
                "back --timeout=0",
                "back --ssh",
                "replay",
                "replay a b",
                "replay a --force",
                "check --strict"
            })
    void refusesInvalidArguments(String line, @TempDir Path base) {
        FakeTerminal terminal = new FakeTerminal();

        assertThat(new MigrateCommand(base, base, "no-node", terminal).run(List.of(line.split(" "))))
                .isEqualTo(ExitCode.USAGE);

        assertThat(terminal.err()).contains("systole migrate --help");
        assertThat(base).isEmptyDirectory();
    }
}
