package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.plugin.PluginChange;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class PluginRolloutsTest {
    private final Members members = new Members("<resources/>", "systole:node", LogLevel.WORD + LogLevel.NEWEST);
    private final Requests requests = new Requests(members.known);

    private static Verb install(NodeId... holders) {
        return new Verb.ChangePlugin(
                "id",
                PluginSet.of("demo", Optional.of(new PluginJar("1", "a".repeat(64)))),
                List.of(holders),
                "ana test");
    }

    private NodeId turnAfter(long millis) {
        members.known.nowMillis += millis;
        requests.decide();
        members.effects();
        return members.known.state.plugins().rollout().orElseThrow().turn().node();
    }

    @Test
    void anInstallationNeedsTheJarOnAMajorityOfTheVoters() {
        requests.asked(1, install(Members.NODE1, Members.NODE1, new NodeId("stranger")));

        assertThat(members.effects()).singleElement().asString().contains("must be stored on 2 nodes");
        assertThat(members.known.state.plugins().rollout()).isEmpty();
    }

    @Test
    void eachTurnHasItsOwnTimeLimit() {
        requests.asked(1, install(Members.NODE1, Members.NODE2));
        members.effects();

        assertThat(turnAfter(0)).isEqualTo(Members.NODE1);
        assertThat(turnAfter(PluginRollouts.TURN_LIMIT_MILLIS - 1)).isEqualTo(Members.NODE1);
        assertThat(turnAfter(1)).isEqualTo(Members.NODE2);
        assertThat(turnAfter(0)).isEqualTo(Members.NODE2);
        assertThat(turnAfter(PluginRollouts.TURN_LIMIT_MILLIS - 1)).isEqualTo(Members.NODE2);
    }

    @Test
    void aRollbackIsLoggedOnce() {
        requests.asked(1, install(Members.NODE1, Members.NODE2));
        members.effects();
        turnAfter(0);
        members.apply(new Entry.Plugins(new PluginChange.Progress("id", 1, PluginChange.Step.FAILED, "no"), 100));

        requests.decide();
        requests.decide();

        assertThat(members.effects()).singleElement().asString().contains("SY-2001", "it failed on node1: no");
    }
}
