package org.systole.core.command.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Caller;

/** {@code systole give-up}. */
class GivingUpTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));

    private ExitCode systole(String... words) {
        return Typed.on(cluster, terminal, words);
    }

    @Test
    void needsSomebodyWhoVouches() {
        assertThat(systole("systole", "give-up", "node2", "node3")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("confirm that these nodes are powered off", "wiped: node2, node3.");
        assertThat(systole("systole", "give-up", "node2", "--confirm", "--dry-run"))
                .isEqualTo(ExitCode.OK);
        assertThat(cluster.givenUp()).isEmpty();

        assertThat(systole("systole", "give-up", "node2", "node3", "--confirm")).isEqualTo(ExitCode.OK);
        assertThat(cluster.givenUp()).containsExactly(new NodeId("node2"), new NodeId("node3"));
    }

    @Test
    void refusesWhatIsNoNode() {
        assertThat(systole("systole", "give-up", "--confirm")).isEqualTo(ExitCode.USAGE);
        assertThat(systole("systole", "give-up", "node2", "nod3", "--confirm")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(cluster.givenUp()).isEmpty();
    }

    @Test
    void explainsThatAClusterHasNotStartedYet() {
        FakeCluster unstarted = FakeCluster.of(Element.of("cib").withChildren(List.of(Element.of("configuration"))));

        assertThat(Typed.on(unstarted, terminal, "systole", "give-up", "node2", "--confirm"))
                .isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("until a majority", "systole configure");
    }

    @Test
    void isNotForMembersOfTheGroup() {
        terminal.by(Caller.user("ana", List.of(Caller.MEMBERS)));
        ExitCode code = systole("systole", "give-up", "node2", "--confirm");
        assertThat(code).isNotEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("permission denied: ana may not give up nodes");
        assertThat(cluster.givenUp()).isEmpty();
    }
}
