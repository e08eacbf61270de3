package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** A node without quorum cannot know that a command has nothing to do. */
class NothingToDoTest {
    @ParameterizedTest
    @ValueSource(strings = {"systole rebalance", "systole resource cleanup", "crm_resource --cleanup"})
    void needsQuorum(String line) {
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();
        String[] words = line.split(" ", -1);

        assertThat(Typed.on(cluster, new FakeTerminal(), words)).isEqualTo(ExitCode.OK);
        assertThat(Typed.on(cluster.withoutQuorum(), new FakeTerminal(), words)).isEqualTo(ExitCode.NO_QUORUM);
    }
}
