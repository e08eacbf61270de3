package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Entry;
import org.systole.core.state.report.DrillConstraint;
import org.systole.core.state.report.MoveConstraint;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** The command runs on node1, and its deadline is at second 700. */
class AbandonedConstraintsTest {
    private static final Element CONSTRAINT =
            new DrillConstraint("web", Members.NODE1, 1, 42, Instant.ofEpochSecond(700)).preferring("node2", List.of());

    private Members members = with(CONSTRAINT.toString());

    private static Members with(String constraint) {
        return new Members("<resources><primitive id='web' class='ocf' provider='x' type='Y'/></resources><constraints>"
                + "<rsc_location id='cli-ban-web-on-node3' rsc='web' node='node3' score='-INFINITY'/>" + constraint
                + "</constraints>");
    }

    private void advanceTo(long second) {
        members.known.followClocks();
        members.known.nowMillis += (second - members.known.wallSeconds) * 1000;
        members.known.wallSeconds = second;
    }

    private List<String> constraintsAfterDeciding() {
        new AbandonedConstraints(members.known).decide(Optional.empty());
        members.effects();
        return members.known.state.configuration().childOrEmpty("constraints").children().stream()
                .map(Element::id)
                .toList();
    }

    @Test
    void aDrillSurvivesTheLossOfAnotherNodeUntilItsDeadline() {
        members.lost(Members.NODE2);
        advanceTo(699);

        assertThat(constraintsAfterDeciding()).contains(DrillConstraint.ID);
    }

    @Test
    void endsAtItsDeadlineAndLeavesAnOperatorsBan() {
        advanceTo(700);

        assertThat(constraintsAfterDeciding()).containsExactly("cli-ban-web-on-node3");
    }

    @Test
    void endsWhenItsNodeIsLost() {
        members.lost(Members.NODE1);

        assertThat(constraintsAfterDeciding()).containsExactly("cli-ban-web-on-node3");
    }

    @Test
    void endsWhenItsNodeHasRestartedWithoutBeingLost() {
        members.apply(new Entry.Joined(1, Members.NODE1, new Incarnation("uuid-node1", "boot", 2), 100));

        assertThat(members.known.state.node(Members.NODE1).online()).isTrue();
        assertThat(constraintsAfterDeciding()).containsExactly("cli-ban-web-on-node3");
    }

    @Test
    void aConstraintWithoutOwnerWouldHoldTheTurnForeverAndIsDeleted() {
        members = with("<rsc_location id='cli-drill-x' rsc='web' node='node2' score='5'/>");

        assertThat(constraintsAfterDeciding()).containsExactly("cli-ban-web-on-node3");
    }

    @Test
    void theMoveOfALostNodeIsCompletedBeforeItsConstraintIsDeleted() {
        members = with(new MoveConstraint("web", "node2", Members.NODE1, 1, 700)
                .element()
                .toString());
        ResourceId web = new ResourceId("web");
        Action start = new Action.ResourceAction(
                Action.Operation.START, web, web, Members.NODE2, Duration.ZERO, Duration.ofSeconds(20));
        AbandonedConstraints abandoned = new AbandonedConstraints(members.known);

        abandoned.decide(plan());
        members.lost(Members.NODE1);
        abandoned.decide(Optional.empty());
        abandoned.decide(plan(new Plan.Step(0, start, new TreeSet<>(), true, "", "")));
        assertThat(members.submitted()).isEmpty();

        abandoned.decide(plan());
        assertThat(constraintsAfterDeciding()).containsExactly("cli-ban-web-on-node3");
    }

    @Test
    void aMoveWhoseCommandCouldNotDeleteItsConstraintEndsAtItsDeadline() {
        members = with(new MoveConstraint("web", "node2", Members.NODE1, 1, 700)
                .element()
                .toString());
        AbandonedConstraints abandoned = new AbandonedConstraints(members.known);

        advanceTo(699);
        abandoned.decide(plan());
        assertThat(members.submitted()).isEmpty();

        advanceTo(700);
        abandoned.decide(plan());
        assertThat(constraintsAfterDeciding()).containsExactly("cli-ban-web-on-node3");
    }

    private static Optional<Plan> plan(Plan.Step... steps) {
        return Optional.of(new Plan(List.of(steps), new TreeMap<>(), List.of(), List.of()));
    }

    @Test
    void proposesOnceAtATime() {
        members.lost(Members.NODE1);
        AbandonedConstraints drills = new AbandonedConstraints(members.known);

        drills.decide(Optional.empty());
        drills.decide(Optional.empty());

        assertThat(members.submitted()).hasSize(1);
    }
}
