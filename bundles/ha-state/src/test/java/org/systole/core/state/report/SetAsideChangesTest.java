package org.systole.core.state.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.machine.Applier;

class SetAsideChangesTest {
    private static final ClusterState SEEDED = Applier.apply(
                    ClusterState.empty(),
                    new Position(0, 1),
                    new Entry.Seed(
                            "cluster", Element.of("cib").and(Element.of("configuration")), List.of(new NodeId("a")), 0))
            .state();

    private static ClusterState withSecret(String value) {
        return SEEDED.withSecrets(
                new KeptSecrets(new TreeMap<>(Map.of(new ResourceId("db"), new TreeMap<>(Map.of("password", value))))));
    }

    /** The log adds a secret at 2.10, and has another entry at 4.11. */
    private static SetAsideChanges forkedAt(Position fork) {
        SetAsideChanges changes = new SetAsideChanges(fork);
        changes.add(new Position(2, 9), SEEDED);
        changes.add(new Position(2, 10), withSecret("XYZZY"));
        changes.add(new Position(4, 11), withSecret("XYZZY"));
        return changes;
    }

    @Test
    void reportsAChangeAfterTheForkWithoutItsValue() {
        assertThat(forkedAt(new Position(2, 9)).missingFrom(SEEDED))
                .containsExactly("1970-01-01T00:00:00Z secret password of db added");
    }

    @Test
    void doesNotReportWhatOnlyTheClusterHasChanged() {
        assertThat(forkedAt(new Position(2, 12)).missingFrom(withSecret("new"))).isEmpty();
    }

    @Test
    void reportsEveryDifferenceIfTheForkIsUnknownOrInTheSnapshot() {
        for (Position fork : List.of(Position.NONE, new Position(2, 5), new Position(3, 20))) {
            assertThat(forkedAt(fork).missingFrom(withSecret("new")))
                    .containsExactly("(time unknown) secret password of db changed");
            assertThat(forkedAt(fork).missingFrom(withSecret("XYZZY"))).isEmpty();
        }
    }

    @Test
    void theForkIsNeverAfterTheLogsOwnClaim() {
        PairLog own = new PairLog("a", new TreeMap<>(Map.of("b", new Position(1, 5))), false, 1, true, 1);
        PairLog other = new PairLog("b", new TreeMap<>(Map.of("a", new Position(4, 9))), true, 1, true, 2);

        assertThat(own.forkFrom(other)).isEqualTo(new Position(4, 5));
    }
}
