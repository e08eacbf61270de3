package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Terminal;

class SetAsideCommandTest {
    private final FakeTerminal terminal = new FakeTerminal().file(Terminal.PASSWORD, "correct horse");
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private final List<Object> resolved = new ArrayList<>();

    private ExitCode systole(String line) {
        return Typed.on(cluster, terminal, ("systole " + line).split(" ", -1));
    }

    private void setAside() {
        cluster.withSetAside(new FakeSetAsideLog(cluster.snapshot().cib(), resolved::add));
    }

    @Test
    void thereIsNothingToChooseWithoutALog() {
        assertThat(systole("set-aside show")).isEqualTo(ExitCode.OK);
        assertThat(systole("set-aside restore")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("on the node that 'systole status' names");
    }

    @Test
    void dismissingChangesNothingInTheCluster() {
        setAside();

        assertThat(systole("set-aside dismiss")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("+ primitive web");
        assertThat(cluster.asked()).isEmpty();
        assertThat(resolved).hasSize(1);
    }

    @Test
    void restoringRemovesAUserOnlyWithYes() {
        setAside();
        assertThat(systole("user add vera viewer")).isEqualTo(ExitCode.OK);

        assertThat(systole("set-aside restore")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("user vera");
        assertThat(resolved).isEmpty();

        assertThat(systole("set-aside restore --yes")).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(cluster.users().all()).isEmpty();
        assertThat(resolved).hasSize(1);
    }
}
