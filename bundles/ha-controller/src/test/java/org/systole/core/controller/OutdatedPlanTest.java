package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.planning.Planning;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.Intent;

/** An operation of the previous plan begins while the next plan is being computed. The order of a group still holds. */
class OutdatedPlanTest {
    private static final String GROUP = """
            <crm_config>
            <cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set>
            </crm_config><nodes/><resources>
            <group id="g"><primitive id="fs" class="ocf" provider="x" type="Y"/>
            <primitive id="daemon" class="ocf" provider="x" type="Y"/></group>
            <primitive id="other" class="ocf" provider="x" type="Y"/>
            </resources><constraints>
            <rsc_location id="l" rsc="g" node="node1" score="100"/>
            <rsc_location id="m" rsc="other" node="node1" score="100"/></constraints>
            """;
    private static final int NOT_RUNNING = 7;

    private final Members members = new Members(GROUP, "ocf:x:Y", "systole:node");
    private final Planning planning = new Planning(members.known);

    @BeforeEach
    void onlyTheFileSystemRuns() {
        for (NodeId node : Members.NODES) {
            List.of("fs", "daemon", "other")
                    .forEach(resource -> members.intend("monitor", resource, node, NOT_RUNNING));
            members.end(node, NOT_RUNNING);
        }
        members.intend("start", "fs", NODE1, 0);
        members.end(NODE1, 0);
    }

    private static List<String> describe(List<Intent> intents) {
        return intents.stream().map(i -> i.operation() + " " + i.resource()).toList();
    }

    private List<String> operationsOf(Event.Planned plan) {
        assertThat(planning.made(plan)).isTrue();
        return describe(planning.intents());
    }

    @Test
    void theDaemonDoesNotStartWhileItsFileSystemStops() {
        Event.Planned outdated = members.plan(planning);
        members.intend("stop", "fs", NODE1, 0);

        assertThat(operationsOf(outdated)).doesNotContain("start daemon");
        assertThat(operationsOf(members.plan(planning))).containsExactly("start other");
    }

    @Test
    void theDaemonDoesNotStartAfterItsFileSystemHasStopped() {
        Event.Planned outdated = members.plan(planning);
        members.intend("stop", "fs", NODE1, 0);
        members.end(NODE1, 0);

        assertThat(operationsOf(outdated)).doesNotContain("start daemon");
        assertThat(operationsOf(members.plan(planning))).containsExactlyInAnyOrder("start fs", "start other");
    }

    @Test
    void theFileSystemDoesNotStopWhileItsDaemonStarts() {
        members.apply(new Entry.SetAttribute(NODE1, "standby", Optional.of("on"), 100));
        Event.Planned outdated = members.plan(planning);
        members.intend("start", "daemon", NODE1, 0);

        assertThat(operationsOf(outdated)).doesNotContain("stop fs");
        assertThat(operationsOf(members.plan(planning))).doesNotContain("stop fs");
        members.end(NODE1, 0);
        assertThat(operationsOf(members.plan(planning))).contains("stop daemon").doesNotContain("stop fs");
    }

    @Test
    void anOutdatedPlanIsNotContinued() {
        planning.made(members.plan(planning));
        members.intend("start", "other", NODE1, 0);
        members.end(NODE1, 0);
        members.intend("stop", "fs", NODE1, 0);
        planning.ask();

        assertThat(describe(planning.next())).isEmpty();
    }

    @Test
    void aPlanThatAgreesWithTheOperationIsUsed() {
        Event.Planned late = members.plan(planning);
        members.intend("start", "other", NODE1, 0);

        assertThat(operationsOf(late)).containsExactly("start daemon");
    }
}
