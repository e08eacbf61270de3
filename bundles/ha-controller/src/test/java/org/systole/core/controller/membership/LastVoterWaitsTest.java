package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** The last voter of two has fenced its dead peer twice, and boots again. */
class LastVoterWaitsTest {
    private final Members members = new Members("");
    private final Knowledge known = members.known;
    private int boots;

    LastVoterWaitsTest() {
        known.state = ClusterState.empty();
        members.apply(new Entry.Barrier(1, SELF, 100));
        String cib = "<cib><configuration>" + CoordinatedCluster.options("two-node=true") + "</configuration></cib>";
        members.apply(
                new Entry.Seed("11111111-2222-3333-4444-555555555555", Members.xml(cib), List.of(NODE1, SELF), 100));
        for (var node : List.of(NODE1, SELF)) {
            members.apply(new Entry.Joined(1, node, Members.life(node), 100));
            members.apply(new Entry.Agents(
                    node, Members.life(node), new TreeSet<>(List.of(LogLevel.WORD + LogLevel.NEWEST)), 100));
        }
        members.apply(new Entry.Voters(1, new TreeSet<>(List.of(SELF)), 100));
        fencePeer();
        boot();
        fencePeer();
    }

    private void fencePeer() {
        members.lost(NODE1);
        members.apply(new Entry.FenceIntent(
                1,
                new FencingOrder(
                        NODE1,
                        Optional.of(Members.life(NODE1)),
                        "reboot",
                        List.of("power"),
                        SELF,
                        known.incarnation,
                        1000,
                        "a test",
                        "",
                        100,
                        FencingEffect.POWER_CUT)));
        Fencing attempt = known.state.fencings().get(NODE1);
        members.apply(new Entry.FenceResult(NODE1, attempt.id(), SELF, Fencing.Outcome.CONFIRMED, "", 100));
    }

    private void boot() {
        boots++;
        known.incarnation = new Incarnation("uuid-node3", "boot" + boots, 1L + boots);
        members.apply(new Entry.Joined(1, SELF, known.incarnation, 100));
    }

    @Test
    void itPausesAfterALossOfPower() {
        boot();

        assertThat(LastVoterWaits.pausedUntil(known, known.peer())).isPresent();
    }

    @Test
    void itDoesNotPauseAfterAShutdown() {
        members.apply(new Entry.SetAttribute(SELF, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
        members.apply(new Entry.Drained(1, SELF, known.incarnation, 100));
        boot();

        assertThat(LastVoterWaits.pausedUntil(known, known.peer())).isEmpty();
    }
}
