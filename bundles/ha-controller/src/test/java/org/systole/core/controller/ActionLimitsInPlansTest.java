package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.NODES;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.planning.Planning;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/** The coordinator carries out whole plans under {@code batch-limit} and {@code migration-limit}. */
class ActionLimitsInPlansTest {
    private static final int GUESTS = 4;

    private Members members;
    private Planning planning;

    private void cluster(String option, int limit, boolean fencing, String constraints) {
        String guests = IntStream.range(0, GUESTS)
                .mapToObj(i -> "<primitive id='vm" + i + "' class='ocf' provider='x' type='Y'/>")
                .collect(Collectors.joining());
        members = new Members(
                """
                <crm_config><cluster_property_set id='o'>
                  <nvpair id='o1' name='%s' value='%d'/><nvpair id='o2' name='stonith-enabled' value='%b'/>
                </cluster_property_set></crm_config>
                <resources>%s<primitive id='power' class='stonith' type='z'/></resources>
                <constraints><rsc_location id='l' rsc-pattern='vm' node='node1' score='100'/>%s</constraints>
                <rsc_defaults><meta_attributes id='d'>
                  <nvpair id='d1' name='allow-migrate' value='true'/></meta_attributes></rsc_defaults>
                """.formatted(option, limit, fencing, guests, constraints),
                "ocf:x:Y",
                "stonith:z",
                "systole:node",
                LogLevel.WORD + LogLevel.NEWEST);
        planning = new Planning(members.known);
    }

    private void decide() {
        planning.askAgain();
        planning.made(members.plan(planning));
        List<Intent> due = planning.announced(planning.intents());
        if (!due.isEmpty()) {
            members.apply(new Entry.Intents(1, due, 100));
        }
    }

    private List<ResourceRecord.Pending> pending() {
        return NODES.stream()
                .flatMap(node -> members.known.state.node(node).resources().values().stream())
                .flatMap(record -> record.pending().stream())
                .toList();
    }

    private static boolean isOfGuest(Intent intent) {
        return intent.resource().value().startsWith("vm");
    }

    private List<Intent> pendingOfGuests() {
        return pending().stream()
                .map(ResourceRecord.Pending::intent)
                .filter(ActionLimitsInPlansTest::isOfGuest)
                .toList();
    }

    /** Completes one operation at a time until none is left, and returns the most that were in flight together. */
    private long runToEnd(Predicate<Intent> counted) {
        long most = 0;
        for (decide(); !pending().isEmpty(); decide()) {
            most = Math.max(
                    most,
                    pending().stream().filter(p -> counted.test(p.intent())).count());
            ResourceRecord.Pending first = pending().get(0);
            Intent intent = first.intent();
            Entry.Result result = new Entry.Result(
                    intent.resource(),
                    intent.operation(),
                    0,
                    first.id(),
                    false,
                    Ended.DONE,
                    intent.targetRc(),
                    "",
                    "",
                    1);
            members.apply(new Entry.Results(intent.node(), intent.incarnation(), List.of(result), 101));
        }
        return most;
    }

    private long guestsOn(NodeId... nodes) {
        return List.of(nodes).stream()
                .flatMap(node -> members.known.state.node(node).resources().entrySet().stream())
                .filter(r -> r.getKey().value().startsWith("vm") && r.getValue().known() == Known.STARTED)
                .count();
    }

    private void standby(NodeId node) {
        members.apply(new Entry.SetAttribute(node, "standby", Optional.of("on"), 100));
    }

    @Test
    void batchLimitCapsTheActionsInFlightAndEverythingStarts() {
        cluster("batch-limit", 2, false, "");

        assertThat(runToEnd(ActionLimitsInPlansTest::isOfGuest)).isEqualTo(2);
        assertThat(guestsOn(NODE1)).isEqualTo(GUESTS);
    }

    @Test
    void migrationLimitCapsTheMigrationsOfANodeAndOrderedGuestsStillMove() {
        cluster("migration-limit", 1, false, "<rsc_order id='r' first='vm1' then='vm0' kind='Optional'/>");
        assertThat(runToEnd(intent -> true)).as("other actions").isGreaterThan(GUESTS);

        standby(NODE1);

        assertThat(runToEnd(intent -> intent.sends() || intent.receives())).isEqualTo(1);
        assertThat(guestsOn(NODE2, SELF)).isEqualTo(GUESTS);
    }

    @Test
    void anActionOnALostNodeHoldsBackNeitherFencingNorOtherNodes() {
        cluster("batch-limit", 1, true, "");
        decide();
        NodeId busy = pendingOfGuests().get(0).node();

        members.see(NODES.stream().filter(node -> !node.equals(busy)).toList());
        members.lost(busy);
        decide();

        assertThat(planning.fences()).containsOnlyKeys(busy);
        assertThat(pendingOfGuests())
                .filteredOn(intent -> !intent.node().equals(busy))
                .hasSize(1);
    }

    @Test
    void anActionThatIsLongOverdueGivesUpItsSlot() {
        cluster("batch-limit", 1, false, "");
        decide();
        decide();
        assertThat(pendingOfGuests()).hasSize(1);

        members.known.wallSeconds += 90;
        members.known.nowMillis += 90_000;
        decide();

        assertThat(pendingOfGuests()).hasSize(2);
    }
}
