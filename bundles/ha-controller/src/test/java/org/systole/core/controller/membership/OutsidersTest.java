package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Outsider;
import org.systole.core.model.Problem;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Verdict;
import org.systole.core.state.operation.Intent;

class OutsidersTest {
    private static final Incarnation SECOND = new Incarnation("second", "its-boot", 1);
    private static final NodeId WORKER = new NodeId("io1");

    private final Members members = new Members(
            "<crm_config/><nodes/><resources>" + CoordinatedCluster.service("disk") + "</resources><constraints/>",
            "ocf:x:Y",
            LogLevel.WORD + LogLevel.NEWEST);
    private final Outsiders outsiders = new Outsiders(members.known);

    private void hearSecondMachine(int seconds) {
        for (int second = 0; second < seconds; second++) {
            outsiders.heard(new Outsider(NODE1, SECOND.uuid(), "10.0.0.9", List.of()));
            outsiders.decide();
            members.effects();
            members.known.nowMillis += 1000;
        }
    }

    private Verdict change(NodesChange change) {
        return members.apply(new Entry.ChangeNodes(change, "root", "test", 100)).verdict();
    }

    private void confirmDown(NodeId node) {
        members.apply(new Entry.Lost(1, node, members.known.state.node(node).incarnation(), "test", 100));
        members.apply(new Entry.ConfirmDown(node, "root", 100));
    }

    private boolean joins(Incarnation incarnation) {
        return members.apply(new Entry.Joined(1, NODE1, incarnation, 100))
                .verdict()
                .accepted();
    }

    @Test
    void aMachineThatRunsBesideTheMemberDoesNotInheritItsName() {
        hearSecondMachine(8);
        members.known.state = StateCodec.decode(StateCodec.encode(members.known.state));

        assertThat(Problem.causes(DuplicateMachines.problems(members.known.state)))
                .singleElement()
                .asString()
                .contains("node1", "second at 10.0.0.9");
        assertThat(members.apply(new Entry.FenceRequest(NODE1, "reboot", "root", "test", 100, 0))
                        .verdict()
                        .text())
                .contains("systole identify node1");
        confirmDown(NODE1);
        assertThat(joins(SECOND)).isFalse();
    }

    @Test
    void aMachineThatReplacesAFailedOneJoins() {
        hearSecondMachine(4);
        members.see(List.of(Members.NODE2, Members.SELF));
        hearSecondMachine(8);
        confirmDown(NODE1);

        assertThat(outsiders.refuses(NODE1, SECOND)).isFalse();
        assertThat(joins(SECOND)).isTrue();
    }

    @Test
    void theOtherMachineCanBeChosenOnceTheMemberIsDown() {
        hearSecondMachine(8);
        assertThat(change(new NodesChange.Identify(NODE1, "sec")).text()).contains("systole drain node1");
        assertThat(change(new NodesChange.Identify(NODE1, "third")).text()).contains("does not identify");
        confirmDown(NODE1);

        assertThat(change(new NodesChange.Identify(NODE1, "sec")).accepted()).isTrue();

        hearSecondMachine(2);
        assertThat(outsiders.refuses(NODE1, SECOND)).isFalse();
        assertThat(joins(new Incarnation(Members.life(NODE1).uuid(), "later", 9)))
                .isFalse();
        assertThat(joins(SECOND)).isTrue();
        assertThat(DuplicateMachines.fencingObstacle(members.known.state, NODE1))
                .isEmpty();
    }

    @Test
    void aRejectedMachineIsAProblemOnlyWhileItRuns() {
        hearSecondMachine(8);
        change(new NodesChange.Identify(NODE1, Members.life(NODE1).uuid()));
        hearSecondMachine(1);
        assertThat(DuplicateMachines.problems(members.known.state)).isEmpty();
        assertThat(outsiders.problems()).hasSize(1);

        members.known.nowMillis += 60_000;
        outsiders.decide();

        assertThat(outsiders.problems()).isEmpty();
    }

    @Test
    void theResourcesOfASecondMachineWaitUntilItHasJoinedAndReported() {
        ResourceId disk = new ResourceId("disk");
        Intent start = new Intent("start", disk, Members.NODE2, Members.life(Members.NODE2), 1000, 0, "", 100);
        Outsider real = new Outsider(NODE1, SECOND.uuid(), "", List.of(disk));
        hearSecondMachine(8);
        outsiders.heard(real);
        members.known.nowMillis += 600_000;
        outsiders.decide();
        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isTrue();

        outsiders.heard(real);
        confirmDown(NODE1);
        change(new NodesChange.Identify(NODE1, "sec"));
        assertThat(joins(SECOND)).isTrue();
        outsiders.decide();
        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isTrue();

        members.apply(new Entry.Agents(NODE1, SECOND, members.known.me().agents(), 100));
        outsiders.decide();
        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isFalse();
    }

    @Test
    void aBootWhoseNameACopyHasTakenIsAProblemAndBlocksItsResources() {
        ResourceId disk = new ResourceId("disk");
        Intent start = new Intent("start", disk, Members.NODE2, Members.life(Members.NODE2), 1000, 0, "", 100);
        outsiders.heard(new Outsider(NODE1, Members.life(NODE1).uuid(), "10.0.0.9", List.of(disk), "displaced"));
        outsiders.decide();

        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isTrue();
        assertThat(members.waits(outsiders::addStartWaits).all())
                .singleElement()
                .satisfies(
                        wait -> assertThat(wait.problem().orElseThrow().cause()).contains("10.0.0.9", "disk"));

        members.known.nowMillis += 31_000;
        outsiders.decide();
        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isFalse();
    }

    @Test
    void theResourcesOfASecondMachineThatIsHeardOnlyOnceStayBlocked() {
        ResourceId disk = new ResourceId("disk");
        Intent start = new Intent("start", disk, Members.NODE2, Members.life(Members.NODE2), 1000, 0, "", 100);
        outsiders.heard(new Outsider(NODE1, SECOND.uuid(), "", List.of(disk)));

        for (int second = 0; second < 60; second++) {
            members.known.nowMillis += 1000;
            outsiders.decide();
            members.effects();
        }

        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isTrue();
        assertThat(DuplicateMachines.isUnresolved(members.known.state, NODE1)).isTrue();
    }

    @Test
    void theResourcesOfAnUnregisteredWorkerWaitUntilItIsAccountedFor() {
        ResourceId disk = new ResourceId("disk");
        Intent start = new Intent("start", disk, NODE1, Members.life(NODE1), 1000, 0, "", 100);
        outsiders.heard(new Outsider(WORKER, "machine", "", List.of(disk)));
        members.known.nowMillis += 600_000;
        change(new NodesChange.AddWorkers(List.of(WORKER), true));
        outsiders.decide();
        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isTrue();

        members.apply(new Entry.ConfirmDown(WORKER, "root", 100));

        outsiders.decide();
        assertThat(members.waits(outsiders::addStartWaits).postpones(start)).isFalse();
    }
}
