package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.session.FakeTerminal;

class MissingAgentMoveTest {
    @ParameterizedTest
    @CsvSource({"ocf:x:Absent, true", "systemd:unit, false", "ocf:a:Address, false"})
    void aMoveWarnsIfItsTargetLacksTheAgent(String agent, boolean warns) {
        EditedCluster cluster = new EditedCluster();
        cluster.run("resource create app " + agent + " --force");
        FakeTerminal terminal = new FakeTerminal();

        cluster.execute("move app node1 --dry-run", terminal);

        assertThat(terminal.err().contains("node1 lacks the agent " + agent)).isEqualTo(warns);
    }
}
