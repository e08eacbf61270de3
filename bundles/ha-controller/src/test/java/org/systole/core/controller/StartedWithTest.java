package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Household.primitive;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.planning.LeaveRequests;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.operation.Intent;

/** What runs is operated as it was started, whatever somebody does to the configuration meanwhile. */
class StartedWithTest {
    private static final String HEAD = """
            <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config><nodes/><resources>
            """;
    private static final String TAIL = """
            </resources><constraints><rsc_location id="l" rsc="a" node="node1" score="100"/></constraints>
            """;

    private static Household with(String level) {
        Household household = new Household(HEAD + primitive("a", "Y", "1") + TAIL, level);
        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=1}");
        household.story.clear();
        return household;
    }

    private final Household household = with(LogLevel.WORD + LogLevel.NEWEST);

    @ParameterizedTest
    @ValueSource(strings = {"systole:level:1", "systole:level:2", LogLevel.WORD + LogLevel.NEWEST})
    void aChangedParameterLeavesNothingOfTheOldOne(String level) {
        Household household = with(level);
        household.resources(primitive("a", "Y", "2")).calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=2}");
        assertThat(household.story).containsExactly("stop a on node1", "start a on node1");
    }

    @Test
    void aChangedTypeIsStoppedByTheOldAgentOnce() {
        household.resources(primitive("a", "Z", "1")).calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Z {ip=1}");
        assertThat(household.story).containsExactly("stop a on node1", "start a on node1");
    }

    @Test
    void aTypeThatNoNodeHasDoesNotKeepTheOldOneRunning() {
        household.resources(primitive("a", "Missing", "1")).calm();

        assertThat(household.running()).isEmpty();
        assertThat(household.story).containsExactly("stop a on node1");
    }

    /** It failed everywhere with the mistyped value, and stays where it starts with the right one. */
    @Test
    void aCorrectedValueIsStartedOnce() {
        household.failing.add("start");
        household.resources(primitive("a", "Y", "mistyped")).calm();
        assertThat(household.running()).isEmpty();
        household.failing.clear();
        household.story.clear();

        household.resources(primitive("a", "Y", "2")).calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=2}");
        assertThat(household.story).containsExactly("start a on node1");
        assertThat(household.members.known.state.nodes().values())
                .noneMatch(n -> n.attributes().keySet().stream().anyMatch(a -> a.startsWith("fail-count-")));
    }

    @Test
    void aChangeWhileTheProcessIsBeingRestartedIsNotMissed() {
        household.resources(primitive("a", "Y", "2")).restarted(Members.NODE1).calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=2}");
    }

    @Test
    void aReloadThatWasCutOffIsNotTakenForDone() {
        household.resources(primitive("a", "Y", "2"));
        household.members.intend("reload-agent", "a", Members.NODE1, 0);
        household.restarted(Members.NODE1).calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=2}");
    }

    @Test
    void aCleanUpForgetsNothingOfIt() {
        household.resources(primitive("a", "Y", "2"));
        household.members.apply(new Entry.CleanUp(new ResourceId("a"), Optional.empty(), 100));
        household.calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=2}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"systole:level:1", "systole:level:2", LogLevel.WORD + LogLevel.NEWEST})
    void whatIsDeletedIsStoppedOnce(String level) {
        Household household = with(level);
        household.resources("").calm();

        assertThat(household.running()).isEmpty();
        assertThat(household.story).containsExactly("stop a on node1");
        assertThat(household.members.known.state.node(Members.NODE1).idle()).isTrue();
    }

    @Test
    void whatIsDeletedIsForgottenWhenItIsStopped() {
        household.resources("").calm();

        assertThat(household.members.known.state.nodes().values())
                .allSatisfy(n -> assertThat(n.resources()).isEmpty());
    }

    /** A coordinator whose state lags decides the same stop once more, and by then the first one has ended. */
    @Test
    void whatWasDecidedOnOlderKnowledgeIsNotDoneAgain() {
        long seen = household.members.known.position.index();
        household.resources(primitive("a", "Y", "2")).calm();
        Intent late =
                new Intent("stop", new ResourceId("a"), Members.NODE1, Members.life(Members.NODE1), 1000, 0, "", 100);

        household.members.apply(new Entry.Intents(1, List.of(late), 100, seen));
        assertThat(household.calm().running()).containsExactly("node1 ocf:x:Y {ip=2}");

        long now = household.members.known.position.index();
        household.members.apply(new Entry.Intents(1, List.of(late), 100, now));
        assertThat(household.members.known.state.node(Members.NODE1).idle()).isFalse();
        assertThat(household.until("stop").story).isNotEmpty();
    }

    /** A plan may be older than the end of the stop. */
    @Test
    void whatIsForgottenIsNotStoppedAgain() {
        household.resources("").calm();

        household.members.intend("stop", "a", Members.NODE1, 0);

        assertThat(household.members.known.state.node(Members.NODE1).idle()).isTrue();
    }

    @Test
    void whatIsDeletedWhileTheProcessIsBeingRestartedIsFoundAndStopped() {
        household.resources("").restarted(Members.NODE1).calm();

        assertThat(household.running()).isEmpty();
    }

    @Test
    void whatIsDeletedAndCleanedUpIsFoundAndStopped() {
        household.resources("");
        household.members.apply(new Entry.CleanUp(new ResourceId("a"), Optional.empty(), 100));
        household.calm();

        assertThat(household.running()).isEmpty();
    }

    @Test
    void whatIsDeletedAndCannotBeStoppedGetsItsNodeFenced() {
        Household fenced = new Household(
                (HEAD + primitive("a", "Y", "1") + "<primitive id='power' class='stonith' type='z'/>" + TAIL)
                        .replace("value=\"false\"", "value=\"true\""));
        fenced.failing.add("stop");
        fenced.resources("<primitive id='power' class='stonith' type='z'/>").calm();

        assertThat(fenced.planning.fences()).containsOnlyKeys(Members.NODE1);
        assertThat(fenced.story).filteredOn(s -> s.startsWith("stop")).hasSize(1);
    }

    @Test
    void whatIsDeletedAndCannotBeStoppedStaysBlockedWithoutFencing() {
        household.failing.add("stop");
        household.resources("").calm();

        assertThat(household.story).containsExactly("stop a on node1");
        assertThat(household.running()).hasSize(1);

        household.resources(primitive("b", "Y", "1")).calm();
        assertThat(household.running()).as("its address is not free").hasSize(1);
    }

    @Test
    void whatIsDeletedAndLeftAloneStopsBeforeItsNodeLeaves() {
        household
                .section("<crm_config><cluster_property_set id='o'><nvpair id='f' name='stonith-enabled'"
                        + " value='false'/><nvpair id='s' name='stop-orphan-resources'"
                        + " value='false'/></cluster_property_set></crm_config>")
                .resources("")
                .calm();
        assertThat(household.running()).hasSize(1);

        household.members.apply(new Entry.SetAttribute(Members.NODE1, "shutdown", Optional.of("100"), 100));
        household.calm();
        household.members.known.nowMillis += LeaveRequests.TOGETHER.toMillis();
        household.calm();

        assertThat(household.running()).isEmpty();
    }

    @Test
    void whatIsCreatedAgainBeginsAnewWhenTheOldOneIsStopped() {
        household.resources("").resources(primitive("a", "Z", "3")).calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Z {ip=3}");
    }

    @Test
    void aValueThatIsGivenUpIsFreeOnlyWhenItsHolderHasStopped() {
        household.resources(primitive("b", "Y", "1")).calm();

        assertThat(household.running()).hasSize(1).first().asString().endsWith("{ip=1}");
        assertThat(household.story).first().isEqualTo("stop a on node1");
        assertThat(household.story.get(1)).startsWith("start b on");
    }

    @Test
    void aValueIsTakenFromTheMomentItsHolderStarts() {
        household.resources(primitive("a", "Y", "1") + primitive("b", "Y", "5")).until("start");
        household
                .resources(primitive("a", "Y", "1") + primitive("renamed", "Y", "5"))
                .calm();

        assertThat(household.running()).hasSize(2);
        assertThat(household.story).containsSubsequence("start b on node2", "stop b on node2");
        assertThat(household.story).last().asString().startsWith("start renamed");
    }

    @Test
    void twoChangePlaces() {
        Household two = new Household(HEAD + primitive("a", "Y", "1") + primitive("b", "Y", "2") + TAIL);
        two.story.clear();

        two.resources(primitive("a", "Y", "2") + primitive("b", "Y", "1")).calm();

        assertThat(two.running()).hasSize(2).anyMatch(r -> r.endsWith("{ip=1}")).anyMatch(r -> r.endsWith("{ip=2}"));
        assertThat(two.story).hasSize(4);
        assertThat(two.story.subList(0, 2)).allMatch(s -> s.startsWith("stop"));
    }

    /** The value for node1 is chosen by a rule; it reaches the agent, and nothing restarts because of it. */
    @Test
    void aValueForTheNodeIsTheOneItStartsWith() {
        String rule = "<rule id='r' score='0'><expression id='e' attribute='#uname' operation='eq' value='%s'/></rule>";
        String chosen = "<instance_attributes id='a-r' score='5'>" + rule + "<nvpair id='a-r-i' name='ip' value='9'/>"
                + "</instance_attributes>";
        String plain = primitive("a", "Y", "1");
        int inside = plain.indexOf("<instance");
        household
                .resources(plain.substring(0, inside) + chosen.formatted("node1") + plain.substring(inside))
                .calm();
        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=9}");
        assertThat(household.story).hasSize(2);

        household
                .resources(plain.substring(0, inside) + chosen.formatted("node2") + plain.substring(inside))
                .calm();
        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=1}");
    }

    @Test
    void whatMovesIntoAGroupRunsOnOrStartsAnewAsConfigured() {
        household
                .resources("<group id='g'>" + primitive("a", "Y", "1") + primitive("b", "Y", "5") + "</group>")
                .calm();

        assertThat(household.running()).containsExactly("node1 ocf:x:Y {ip=1}", "node1 ocf:x:Y {ip=5}");
    }

    @Test
    void whatMovesIntoACloneOfNamedCopiesIsStoppedFirst() {
        household
                .resources(
                        "<clone id='c'><meta_attributes id='c-m'><nvpair id='c-u' name='globally-unique' value='true'/>"
                                + "<nvpair id='c-x' name='clone-max' value='1'/></meta_attributes>"
                                + primitive("a", "Y", "1")
                                + "</clone>")
                .calm();

        assertThat(household.running()).hasSize(1);
    }
}
