package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

/** {@code systole drain --all}. */
class DrainAllTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));

    private ExitCode systole(String... words) {
        return Typed.on(cluster, terminal, words);
    }

    @Test
    void asksEveryNodeAndTheOneThatPassesItOnLast() {
        assertThat(systole("systole", "drain", "--all")).isEqualTo(ExitCode.OK);
        assertThat(cluster.asked()).hasSizeGreaterThan(1).allMatch(v -> v instanceof Verb.Drain);
        assertThat(((Verb.Drain) cluster.asked().get(cluster.asked().size() - 1)).node())
                .isEqualTo(cluster.snapshot().self());
    }

    @Test
    void asksTheOthersTooWhereOneIsRefusedAndFails() {
        cluster.answering(new Answer.Refused(ExitCode.ERROR.number(), "it is not a member"));
        assertThat(systole("systole", "drain", "--all")).isEqualTo(ExitCode.ERROR);
        assertThat(cluster.asked()).hasSizeGreaterThan(1);
        assertThat(terminal.err()).contains("was not drained: it is not a member");
    }

    @Test
    void takesNoNodeBeside() {
        assertThat(systole("systole", "drain", "--all", "node1")).isEqualTo(ExitCode.USAGE);
        assertThat(cluster.asked()).isEmpty();
    }
}
