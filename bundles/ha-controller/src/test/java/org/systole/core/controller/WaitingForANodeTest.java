package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.planning.Cleanups;
import org.systole.core.controller.planning.Planning;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/** What a running cluster plans for a service whose node was shut down while {@code shutdown-lock} is on. */
class WaitingForANodeTest {
    private final Members members = new Members("""
                    <crm_config><cluster_property_set id="o"><nvpair id="o-l" name="shutdown-lock" value="true"/>
                    <nvpair id="o-t" name="shutdown-lock-limit" value="5min"/>
                    <nvpair id="o-f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                    <resources><primitive id="web" class="ocf" provider="x" type="Y"/></resources>
                    """, "ocf:x:Y", "systole:node", LogLevel.WORD + LogLevel.NEWEST);
    private final Planning planning = new Planning(members.known);
    private final Cleanups cleanups = new Cleanups(members.known);

    WaitingForANodeTest() {
        Members.NODES.forEach(n -> members.carriedOut("monitor", n, "", 7));
        members.carriedOut("start", NODE1, "", 0);
        members.known.nowMillis = 10_000;
        members.apply(new Entry.SetAttribute(NODE1, NodeRecord.SHUTDOWN, Optional.of("100"), 100));
        assertThat(planned()).isEmpty();
        members.known.nowMillis += 2000;
    }

    private List<String> planned() {
        Event.Planned planned = members.plan(planning);
        planning.made(planned);
        return planned.plan().stream()
                .map(Plan::steps)
                .flatMap(List::stream)
                .filter(s -> s.action() instanceof Action.ResourceAction o
                        && o.interval().isZero())
                .map(s -> (Action.ResourceAction) s.action())
                .map(o -> o.operation().key() + " " + o.resource() + " on " + o.node())
                .toList();
    }

    private void leaves() {
        assertThat(planned()).containsExactly("stop web on node1");
        members.intend("stop", "web", NODE1, 0);
        assertThat(planned()).as("while it is being stopped").containsExactly("stop web on node1");
        members.end(NODE1, 0);
        assertThat(planned()).isEmpty();
        members.apply(new Entry.Drained(1, NODE1, Members.life(NODE1), 100));
        members.see(List.of(NODE2, SELF));
        assertThat(planned()).isEmpty();
    }

    @Test
    void itStartsNowhereElseUntilTheLimitHasPassed() {
        leaves();
        members.known.wallSeconds = 399;
        cleanups.decide(planning);
        assertThat(members.submitted()).isEmpty();

        members.known.nowMillis += 301_000;
        members.known.wallSeconds = 401;
        cleanups.decide(planning);
        assertThat(members.submitted()).hasSize(1);
        assertThat(planned()).singleElement().asString().startsWith("start web on node");
    }

    @Test
    void itStartsElsewhereWhenSomebodyCleansItUpOnThatNode() {
        leaves();
        members.apply(new Entry.CleanUp(new org.systole.api.model.ResourceId("web"), Optional.of(NODE1), 100));

        assertThat(planned()).singleElement().asString().startsWith("start web on node");
    }
}
