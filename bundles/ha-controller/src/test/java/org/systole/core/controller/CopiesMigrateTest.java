package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.Entry;

/** Copies of a clone, all of one name, that go from node to node while they run. */
class CopiesMigrateTest {
    private static final String CONFIGURATION = """
            <crm_config/><nodes/><resources><clone id="vms"><meta_attributes id="vms-m">
            <nvpair id="vms-x" name="clone-max" value="%d"/></meta_attributes>
            <primitive id="vm" class="ocf" provider="x" type="Y"><meta_attributes id="vm-m">
            <nvpair id="vm-g" name="allow-migrate" value="true"/></meta_attributes></primitive></clone>
            <primitive id="power" class="stonith" type="z"/>
            </resources><constraints>
            <rsc_location id="l" rsc="vms" node="node3" score="-INFINITY"/></constraints>
            """;

    private static Drill running(int copies) {
        Drill drill = new Drill("vm", CONFIGURATION.formatted(copies));
        drill.goOn();
        assertThat(drill.running).hasSize(copies).doesNotContain(Members.SELF);
        drill.story.clear();
        return drill;
    }

    /** An operator puts a node into standby, which nothing but a transient attribute says here. */
    private static void leave(Drill drill, NodeId node) {
        drill.members.apply(new Entry.SetAttribute(node, "standby", Optional.of("on"), 100));
    }

    private static List<String> moves(Drill drill) {
        return drill.story.stream().filter(s -> !s.startsWith("monitor")).toList();
    }

    @Test
    void aCopyIsSentReceivedAndThenStoppedWhereItWas() {
        Drill drill = running(1);
        NodeId from = drill.running.iterator().next();
        NodeId to = from.equals(Members.NODE1) ? Members.NODE2 : Members.NODE1;
        leave(drill, from);
        drill.goOn();

        assertThat(drill.running).containsExactly(to);
        assertThat(moves(drill))
                .containsExactly("migrate_to vm on " + from, "migrate_from vm on " + to, "stop vm on " + from);
    }

    @Test
    void whatIsWantedBackBeforeItHasLeftIsEndedThereFirst() {
        Drill drill = running(1);
        NodeId from = drill.running.iterator().next();
        NodeId to = from.equals(Members.NODE1) ? Members.NODE2 : Members.NODE1;
        leave(drill, from);
        drill.goOnUntil("migrate_from vm on " + to);
        drill.members.apply(new Entry.SetAttribute(from, "standby", Optional.empty(), 100));
        drill.goOn();

        assertThat(drill.story).contains("stop vm on " + from);
        assertThat(drill.running).containsExactly(to);
    }

    @Test
    void nothingIsEndedOnANodeInMaintenance() {
        Drill drill = running(1);
        NodeId from = drill.running.iterator().next();
        NodeId to = from.equals(Members.NODE1) ? Members.NODE2 : Members.NODE1;
        leave(drill, from);
        drill.goOnUntil("migrate_from vm on " + to);
        drill.members.apply(new Entry.SetAttribute(from, "standby", Optional.empty(), 100));
        drill.members.apply(new Entry.SetAttribute(from, "maintenance", Optional.of("true"), 100));
        drill.goOn();

        assertThat(drill.story).doesNotContain("stop vm on " + from);
    }

    @Test
    void whatHasNowhereToGoStops() {
        Drill drill = running(2);
        leave(drill, Members.NODE1);
        drill.goOn();

        assertThat(moves(drill)).containsExactly("stop vm on node1");
    }
}
