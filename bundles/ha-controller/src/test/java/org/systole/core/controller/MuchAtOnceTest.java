package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.local.Participant;
import org.systole.core.controller.planning.Planning;
import org.systole.core.state.Entry;
import org.systole.core.state.codec.CibRendering;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

/** What waits where hundreds of things happen, and what must not. */
class MuchAtOnceTest {
    private static String resources(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "<primitive id='r" + i + "' class='ocf' provider='x' type='Y'><operations><op id='m" + i
                        + "' name='monitor' interval='10s'/></operations></primitive>")
                .collect(Collectors.joining());
    }

    private static String configuration(int count) {
        return "<crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled' value='false'/>"
                + "</cluster_property_set></crm_config><nodes/><resources>" + resources(count)
                + "</resources><constraints/>";
    }

    private static Event.Execution ended(int rc) {
        return new Event.Execution(false, Ended.DONE, rc, "", 1);
    }

    private static <T> List<T> effects(Members members, Class<T> kind) {
        return members.known.takeEffects().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** How many results the node puts into the log at this moment. */
    private static int reported(Members members, Participant node) {
        node.decide();
        int count = 0;
        for (Effect.Submit submit : effects(members, Effect.Submit.class)) {
            members.apply(submit.entry());
            members.known.settled(submit.ticket(), new Event.Submission(Event.Submission.How.ACCEPTED, ""));
            count += submit.entry() instanceof Entry.Results results
                    ? results.results().size()
                    : 0;
        }
        return count;
    }

    @Test
    void resultsShareAnEntryOnlyWhileManyMoreAreToCome() {
        assertThat(firstFive("stop", Participant.MANY + 3)).containsExactly(1, 0, 0, 3, 1);
    }

    @Test
    void probesWaitForEachOther() {
        assertThat(firstFive("monitor", 5)).containsExactly(1, 0, 0, 0, 4);
    }

    /** How many results are reported after each end, of so many operations under way. */
    private static List<Integer> firstFive(String operation, int count) {
        Members members = new Members(configuration(count), "ocf:x:Y");
        Participant node = new Participant(members.known);
        List<IntentId> all = IntStream.range(0, count)
                .mapToObj(i -> members.intend(operation, "r" + i, Members.SELF, 0))
                .toList();
        node.decide();
        assertThat(effects(members, Effect.Operate.class)).hasSize(count);

        List<Integer> entries = new ArrayList<>();
        for (IntentId id : all.subList(0, 5)) {
            node.ended(new Event.OperationEnded(id, ended(0)));
            entries.add(reported(members, node));
        }
        return entries;
    }

    @Test
    void goodNewsOfMonitorsWaitsAMomentAndBadNewsDoesNot() {
        Members members = new Household(configuration(60)).members;
        Participant node = new Participant(members.known);
        node.decide();
        List<Effect.Watch> monitors = effects(members, Effect.Watch.class);
        node.ended(new Event.MonitorEnded(monitors.get(0).key(), ended(0)));
        assertThat(reported(members, node)).isOne();

        node.ended(new Event.MonitorEnded(monitors.get(1).key(), ended(0)));
        assertThat(reported(members, node)).isZero();
        members.known.nowMillis += Participant.GATHER_MILLIS;
        assertThat(reported(members, node)).isOne();

        node.ended(new Event.MonitorEnded(monitors.get(2).key(), ended(7)));
        assertThat(reported(members, node)).isOne();
    }

    /** Has just made a plan, in 100 ms, while 180 probes are under way; since then a third have ended. */
    private static Planning resting(Members members) {
        Planning planning = new Planning(members.known);
        planning.made(members.plan(planning));
        members.apply(new Entry.Intents(1, planning.intents(), 100));
        Event.Planned planned = members.plan(planning);
        members.known.nowMillis += 100;
        planning.made(planned);
        members.end(Members.NODE1, 7);
        planning.ask();
        assertThat(effects(members, Effect.MakePlan.class)).isEmpty();
        return planning;
    }

    @Test
    void theNextPlanWaitsALittleWhileNodesHaveWork() {
        Members members = new Members(configuration(60), "ocf:x:Y");
        Planning planning = resting(members);
        members.known.nowMillis += 500;
        assertThat(members.plan(planning).plan()).isPresent();
    }

    @Test
    void aLostNodeIsPlannedForAtOnce() {
        Members members = new Members(configuration(60), "ocf:x:Y");
        Planning planning = resting(members);
        members.lost(Members.NODE2);
        assertThat(members.plan(planning).plan()).isPresent();
    }

    @Test
    void aRenderingAfterAnotherIsTheRenderingFromNothing() {
        Household cluster = new Household(configuration(6));
        RenderedCib rendered = new RenderedCib();
        List<Runnable> steps = List.of(
                cluster::calm,
                () -> cluster.members.apply(new Entry.SetAttribute(Members.NODE1, "a", Optional.of("b"), 100)),
                () -> cluster.resources(resources(9).replace("'Y'", "'Missing'")),
                () -> cluster.resources(resources(3)),
                () -> cluster.until("stop"),
                cluster::calm,
                () -> cluster.section("<nodes><node id='77' uname='node1'/></nodes>"),
                () -> cluster.members.lost(Members.NODE2));
        for (Runnable step : steps) {
            step.run();
            assertThat(rendered.of(cluster.members.known.state, true))
                    .isEqualTo(CibRendering.cib(cluster.members.known.state, true));
        }
    }

    @Test
    void aFailureThatStaysUnrecordedIsAProblem() {
        Members members = new Household(configuration(3)).members;
        Participant node = new Participant(members.known);
        node.decide();
        Event.MonitorEnded failure = new Event.MonitorEnded(
                effects(members, Effect.Watch.class).get(0).key(), ended(7));
        node.ended(failure);
        assertThat(node.problems()).isEmpty();
        members.known.nowMillis += 5000;
        node.ended(failure);
        assertThat(node.problems())
                .singleElement()
                .asString()
                .contains(failure.key().resource() + " on ", "not recorded yet");
        assertThat(reported(members, node)).isOne();
        assertThat(node.problems()).isEmpty();
    }
}
