package org.systole.core.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.request.Verb;
import org.systole.core.state.Applier;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class VersionChangeGuardTest {
    private static final NodeId LEADER = new NodeId("node1");

    private static ClusterState ledAtLevel(int level) {
        Incarnation life = new Incarnation("uuid", "boot", 1);
        ClusterState state = ClusterState.empty();
        long index = 0;
        for (Entry entry : List.of(
                new Entry.Barrier(1, LEADER, 100),
                new Entry.Seed("1", Element.of("cib", "epoch", "4"), List.of(LEADER), 100),
                new Entry.Joined(1, LEADER, life, 100),
                new Entry.Agents(LEADER, life, new TreeSet<>(List.of(LogLevel.WORD + level)), 100))) {
            state = Applier.apply(state, new Position(1, ++index), entry).state();
        }
        return state;
    }

    @ParameterizedTest
    @CsvSource({
        "3, MODIFY, admin_epoch, 5, true",
        "3, MODIFY, epoch, 500, true",
        "3, REPLACE, admin_epoch, 5, true",
        "3, REPLACE, epoch, 500, false",
        "3, MODIFY, epoch, 5, false",
        "4, MODIFY, admin_epoch, 5, false"
    })
    void refusesOnlyWhatTheCoordinatorWouldDrop(
            int level, CibRequest.Operation operation, String name, String value, boolean refused) {
        Element payload = Element.of("cib", name, value).and(Element.of("configuration"));
        Verb verb = new Verb.ChangeConfiguration(
                new CibRequest(operation, "", Optional.of(payload), "root", "cibadmin", ""), "root");

        assertThat(VersionChangeGuard.refusal(verb, ledAtLevel(level), LEADER).isPresent())
                .isEqualTo(refused);
    }
}
