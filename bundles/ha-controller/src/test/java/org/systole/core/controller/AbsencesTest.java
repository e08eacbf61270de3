package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.NODES;
import static org.systole.core.controller.Members.SELF;
import static org.systole.core.controller.Members.life;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.local.Alone;
import org.systole.core.controller.local.Participant;
import org.systole.core.controller.local.TicketLeases;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;

/** Members that are out of view for a moment. */
class AbsencesTest {
    private final Members members = members("true");
    private final Coordinator coordinator = members.coordinator();

    private static Members members(String fencing) {
        return new Members(
                "<crm_config><cluster_property_set id='o'><nvpair id='o-f' name='stonith-enabled' value='" + fencing
                        + "'/></cluster_property_set></crm_config><nodes/><resources>"
                        + "<primitive id='strip' class='stonith' type='z'/></resources><constraints/>",
                "stonith:z",
                "systole:node",
                LogLevel.WORD + LogLevel.NEWEST);
    }

    private Life life2() {
        return members.known.state.node(NODE2).life();
    }

    private void sees(List<NodeId> nodes) {
        members.see(nodes);
        coordinator.decide();
        members.effects();
    }

    @Test
    void whoIsBackBeforeAnybodyWasToldToFenceItGoesOn() {
        sees(NODES);
        sees(List.of(NODE1, SELF));
        assertThat(life2()).isEqualTo(Life.UNCLEAN);

        sees(NODES);
        assertThat(life2()).isEqualTo(Life.ONLINE);
        assertThat(members.known.state.fencing().demands()).isEmpty();
    }

    @Test
    void onceItsDeviceMayHaveBeenReachedItIsFencedToTheEnd() {
        sees(NODES);
        sees(List.of(NODE1, SELF));
        members.apply(new Entry.FenceIntent(
                1,
                new FencingOrder(
                        NODE2,
                        Optional.of(life(NODE2)),
                        "",
                        List.of("strip"),
                        SELF,
                        life(SELF),
                        1000,
                        "lost",
                        "",
                        101)));
        assertThat(members.known.state.fencings()).containsKey(NODE2);

        sees(NODES);
        assertThat(life2()).isEqualTo(Life.UNCLEAN);
    }

    /** The order would reach its device after it was taken in, and cut a healthy node. */
    @ParameterizedTest
    @CsvSource({"boot, true", "boot2, false"})
    void whoHasBootedAnewIsTakenInAndNotFenced(String boot, boolean fenced) {
        members.apply(new Entry.Lost(1, NODE2, Optional.of(life(NODE2)), "a stop failed", 100));
        TreeMap<NodeId, Incarnation> view = new TreeMap<>(members.known.view.members());
        view.put(NODE2, new Incarnation("uuid-" + NODE2, boot, 2));
        members.known.view = new View(2, view);
        coordinator.decide();
        members.known.takeEffects().stream()
                .filter(Effect.MakePlan.class::isInstance)
                .map(e -> ((Effect.MakePlan) e).request())
                .forEach(r -> coordinator.planned(
                        new Event.Planned(r, Optional.of(new PlanMaker(new PolicyBrain()).make(r)), "")));
        coordinator.decide();

        assertThat(members.submitted().stream().anyMatch(Entry.FenceIntent.class::isInstance))
                .isEqualTo(fenced);
    }

    @Test
    void whoMustBeFencedForAFailureIsNotTakenBack() {
        sees(NODES);
        members.lost(NODE2);
        sees(NODES);
        assertThat(life2()).isEqualTo(Life.UNCLEAN);
    }

    @Test
    void whoLeavesForANewLifeIsWaitedForAWhile() {
        sees(NODES);
        members.apply(new Entry.SetAttribute(
                NODE2, NodeRecord.ENDING_LIFE, Optional.of(life(NODE2).toString()), 100));
        sees(List.of(NODE1, SELF));
        members.known.nowMillis += 10_000;
        sees(List.of(NODE1, SELF));
        assertThat(life2()).isEqualTo(Life.ONLINE);

        members.known.nowMillis += 10_000;
        sees(List.of(NODE1, SELF));
        assertThat(life2()).isEqualTo(Life.UNCLEAN);
    }

    /** Without fencing its services may run elsewhere by now; it must not believe what it knew. */
    @Test
    void whoWasTakenForDeadWithoutProofBeginsANewLifeWhenItIsBack() {
        Members unfenced = members("false");
        unfenced.lost(SELF);
        assertThat(unfenced.known.state.node(SELF).life()).isEqualTo(Life.DOWN);

        Alone alone = new Alone(unfenced.known, new Participant(unfenced.known), new TicketLeases(unfenced.known));
        alone.decide();
        alone.decide();
        assertThat(unfenced.effects())
                .filteredOn(Effect.NewLife.class::isInstance)
                .hasSize(1);

        unfenced.known.incarnation = new Incarnation("uuid-" + SELF, "boot", 2);
        alone.lifeBegan();
        alone.decide();
        assertThat(unfenced.effects()).noneMatch(Effect.NewLife.class::isInstance);
    }

    @ParameterizedTest
    @CsvSource({"true, UNSEEN", "false, UNCLEAN"})
    void aNodeThatHasNeverStartedIsNotLostDuringMaintenance(boolean maintenance, Life expected) {
        members.known.state = ClusterState.empty();
        members.apply(new Entry.Barrier(1, SELF, 100));
        members.apply(new Entry.Seed("id", Members.xml("""
                <cib><configuration><crm_config><cluster_property_set id='o'>
                <nvpair id='m' name='maintenance-mode' value='%s'/>
                </cluster_property_set></crm_config></configuration></cib>""".formatted(maintenance)), NODES, 100));

        for (int minute = 0; minute < 3; minute++) {
            sees(List.of(NODE1, SELF));
            members.known.nowMillis += 60_000;
        }

        assertThat(life2()).isEqualTo(expected);
    }
}
