package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.state.Entry;

/** The coordinator plans again after each result, so each plan sees migrations that are partly done. */
class OrderedMigrationTest {
    private static final String CONFIGURATION = """
            <crm_config/><nodes/><resources>
            <group id="a"><primitive id="a1" class="ocf" provider="x" type="Y"/>
            <primitive id="a2" class="ocf" provider="x" type="Y"/></group>
            <group id="b"><primitive id="b1" class="ocf" provider="x" type="Y"/>
            <primitive id="b2" class="ocf" provider="x" type="Y"/></group>
            <primitive id="power" class="stonith" type="z"/></resources>
            <constraints><rsc_order id="o" first="a" then="b"/>%s
            <rsc_location id="a-1" rsc="a" node="node1" score="200"/>
            <rsc_location id="a-2" rsc="a" node="node2" score="100"/>
            <rsc_location id="b-1" rsc="b" node="node1" score="200"/>
            <rsc_location id="b-2" rsc="b" node="node2" score="100"/>
            <rsc_location id="power-3" rsc="power" node="node3" score="100"/></constraints>
            <rsc_defaults><meta_attributes id="d"><nvpair id="m" name="allow-migrate" value="true"/>
            </meta_attributes></rsc_defaults>
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "<rsc_colocation id='c' rsc='b' with-rsc='a' score='INFINITY'/>"})
    void theMembersOfOrderedGroupsMigrateInOrderAndNoneRestarts(String colocation) {
        Drill drill = new Drill("b2", CONFIGURATION.formatted(colocation));

        drainNode1(drill);

        List<String> members = List.of("a1", "a2", "b1", "b2");
        assertThat(drill.story)
                .filteredOn(step -> !step.startsWith("stop"))
                .containsExactlyElementsOf(members.stream()
                        .map(id -> List.of("migrate_to " + id + " on node1", "migrate_from " + id + " on node2"))
                        .flatMap(List::stream)
                        .toList());
        assertThat(drill.story)
                .filteredOn(step -> step.startsWith("stop"))
                .containsExactlyInAnyOrderElementsOf(
                        members.stream().map(id -> "stop " + id + " on node1").toList());
        assertThat(drill.running).containsExactly(Members.NODE2);
    }

    @Test
    void aResourceThatIsOrderedAfterAMigratingOneKeepsRunning() {
        Drill drill = new Drill("vm", """
                <crm_config/><nodes/><resources><primitive id="vm" class="ocf" provider="x" type="Y">
                <meta_attributes id="d"><nvpair id="m" name="allow-migrate" value="true"/></meta_attributes></primitive>
                <primitive id="web" class="ocf" provider="x" type="Y"/>
                <primitive id="power" class="stonith" type="z"/></resources>
                <constraints><rsc_order id="o" first="vm" then="web"/>
                <rsc_location id="vm-1" rsc="vm" node="node1" score="200"/>
                <rsc_location id="vm-2" rsc="vm" node="node2" score="100"/>
                <rsc_location id="web-3" rsc="web" node="node3" score="100"/>
                <rsc_location id="power-3" rsc="power" node="node3" score="100"/></constraints>
                """);

        drainNode1(drill);

        assertThat(drill.story)
                .containsExactly("migrate_to vm on node1", "migrate_from vm on node2", "stop vm on node1");
    }

    private static void drainNode1(Drill drill) {
        drill.goOn();
        drill.story.clear();
        drill.members.apply(new Entry.SetAttribute(Members.NODE1, "standby", Optional.of("on"), 100));
        drill.goOn();
    }
}
