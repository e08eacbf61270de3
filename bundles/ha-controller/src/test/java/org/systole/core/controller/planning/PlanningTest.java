package org.systole.core.controller.planning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class PlanningTest {
    private static final String TWO = """
            <crm_config/><nodes/><resources>
            <primitive id="web" class="ocf" provider="x" type="Y"/>
            <primitive id="db" class="ocf" provider="x" type="Y"/>
            </resources><constraints/>
            """;

    /** Three nodes that were not looked at yet: the plan is to probe both resources on each. */
    private final Members members = new Members(TWO, "ocf:x:Y", "systole:node");

    private final Knowledge known = members.known;
    private final Planning planning = new Planning(known);

    private Event.Planned ask() {
        return members.plan(planning);
    }

    private List<String> resources() {
        return planning.intents().stream()
                .map(i -> i.resource().value())
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void actsOnAPlanForTheStateAsItIs() {
        assertThat(planning.made(ask())).isTrue();

        assertThat(resources()).containsExactly("db", "web");
        assertThat(planning.current()).isPresent();
    }

    @Test
    void asksForOneAtATimeAndForNoneWhileNothingChanges() {
        Event.Planned planned = ask();
        planning.ask();
        assertThat(known.takeEffects()).isEmpty();

        planning.made(planned);
        planning.ask();
        assertThat(known.takeEffects()).isEmpty();

        planning.askAgain();
        assertThat(planning.intents()).isEmpty();
        assertThat(ask().plan()).isPresent();
    }

    /** Three nodes with nothing to run, on which a script has set an attribute five times within 50 ms. */
    private static Planning afterAFlock(Members idle) {
        Planning flock = new Planning(idle.known);
        for (int change = 0; change < 5; change++) {
            idle.known.nowMillis += 10;
            count(idle);
            flock.made(idle.plan(flock));
        }
        return flock;
    }

    private static void count(Members idle) {
        idle.apply(new Entry.SetAttribute(Members.NODE1, "counter", Optional.of("" + idle.known.nowMillis), 101));
    }

    @Test
    void makesOnePlanForAFlockOfChangesThatNeededNothing() {
        Members idle = new Members("<crm_config/><nodes/><resources/><constraints/>", "systole:node");
        Planning flock = afterAFlock(idle);

        idle.known.nowMillis += 10;
        count(idle);
        flock.ask();
        assertThat(idle.known.takeEffects()).isEmpty();

        idle.known.nowMillis += 40;
        assertThat(idle.plan(flock).request().state()).isSameAs(idle.known.state);
    }

    @Test
    void aLostNodeDoesNotWaitForTheFlock() {
        Members idle = new Members("<crm_config/><nodes/><resources/><constraints/>", "systole:node");
        Planning flock = afterAFlock(idle);

        idle.lost(Members.NODE2);

        assertThat(idle.plan(flock).request().state()).isSameAs(idle.known.state);
    }

    @Test
    void asksAgainWhenTheConfiguredIntervalIsOver() {
        Members often = new Members(
                TWO.replace(
                        "<crm_config/>",
                        "<crm_config><cluster_property_set id='o'><nvpair id='o-r' name='cluster-recheck-interval'"
                                + " value='5s'/></cluster_property_set></crm_config>"),
                "ocf:x:Y",
                "systole:node");
        Planning asked = new Planning(often.known);
        asked.made(often.plan(asked));
        often.known.nowMillis += 4_900;
        asked.ask();
        assertThat(often.known.takeEffects()).isEmpty();

        often.known.nowMillis += 100;
        asked.ask();
        assertThat(often.known.takeEffects()).hasSize(1);
    }

    @Test
    void ofALatePlanOnlyThatIsDoneAboutWhichNothingChangedSince() {
        Event.Planned planned = ask();
        members.intend("monitor", "web", Members.NODE2, 7);

        assertThat(planning.made(planned)).isTrue();

        assertThat(resources()).containsExactly("db");
        assertThat(planning.current()).as("a plan for a state that has passed").isEmpty();
        assertThat(planning.unchanged(Members.NODE2)).isFalse();
        assertThat(planning.unchanged(Members.SELF)).isTrue();
        assertThat(ask().request().state()).isSameAs(known.state);
    }

    @Test
    void aPlanOfALeadershipThatIsOverIsNotActedOn() {
        Event.Planned planned = ask();
        Planning next = new Planning(known);
        next.ask();

        assertThat(next.made(planned)).isFalse();
        assertThat(next.intents()).isEmpty();
    }

    @Test
    void aPolicyThatFailsIsSaidAndAskedAgainWhenSomethingChanges() {
        planning.ask();
        Effect.MakePlan effect = (Effect.MakePlan) known.takeEffects().get(0);

        assertThat(planning.made(new Event.Planned(effect.request(), Optional.empty(), "it failed")))
                .isFalse();
        assertThat(planning.blocked()).containsExactly("it failed");
        planning.ask();
        assertThat(known.takeEffects()).isEmpty();

        members.apply(new Entry.Agents(
                Members.NODE1,
                Members.life(Members.NODE1),
                new TreeSet<>(List.of("systole:node", LogLevel.WORD + LogLevel.NEWEST)),
                101));
        planning.made(ask());
        assertThat(planning.blocked()).isEmpty();
    }
}
