package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.Applier;

class PassportTest {
    private final Passport own = Passport.of(ClusterState.empty());

    @Test
    void theLastReleaseIsAcceptedAndNothingOlder() {
        assertThat(own.objectionTo(Passport.parse("c\n6\n4\ntwo-node mode\n\n")))
                .isEmpty();
        assertThat(own.objectionTo(new Passport("c", 99, own.knows()))).isEmpty();
        assertThat(own.objectionTo(Passport.parse("c\n5\n1\n\n")))
                .get()
                .asString()
                .contains("too old");
        assertThat(own.text()).isEqualTo("\n" + LogLevel.NEWEST + "\n6\nRaft log format 6\n\n");
    }

    @Test
    void aNewClusterRefusesTheLastRelease() {
        Entry seed = new Entry.Seed("c", Element.of("cib"), List.of(new NodeId("n1"), new NodeId("n2")), 1);
        Passport seeded = Passport.of(
                Applier.apply(ClusterState.empty(), new Position(1, 1), seed).state());

        assertThat(seeded.objectionTo(own)).isEmpty();
        assertThat(seeded.objectionTo(new Passport("", 6, 1)))
                .get()
                .asString()
                .contains("too old, as this cluster uses Raft log format " + LogLevel.NEWEST);
    }

    @Test
    void whicheverSideIsAskedSaysWhatIsInTheWay() {
        Passport later = Passport.parse(new Passport("c", 99, 99).text() + "\nof a later version");

        assertThat(own.objectionTo(later)).get().asString().contains("too new, as it uses Raft log format 99.");
        assertThat(later.objectionTo(own))
                .get()
                .asString()
                .contains("too old, as this cluster uses Raft log format 99.");
    }
}
