package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.controller.planning.Returning;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.status.StatusModel;
import org.systole.policy.Plan;

/** The pairs w1/w2 and w3/w4 each run a group of two, which needs the clone {@code net} on its node. */
class IndependentDomainsTest {
    private static final String B_AFTER_A = "<rsc_order id='metadata' first='a' then='b'/>";
    private static final String NOT_ON_NODE3 = "<rsc_location id='n' rsc='nets' node='node3' score='-INFINITY'/>";
    private static final String NODE3_LAST = "<rsc_location id='n' rsc='nets'><rule id='r' score='100'>"
            + "<expression id='e' attribute='#uname' operation='ne' value='node3'/></rule></rsc_location>";

    private static NodeId worker(int number) {
        return new NodeId("w" + number);
    }

    private static String location(String group, int worker, int score) {
        return "<rsc_location id='%1$s-w%2$d' rsc='%1$s' node='w%2$d' score='%3$d' resource-discovery='exclusive'/>"
                .formatted(group, worker, score);
    }

    private static CoordinatedCluster cluster(String cloneOption, String moreConstraints) {
        String[] option = cloneOption.split("=", 2);
        StringBuilder resources = new StringBuilder(CoordinatedCluster.DEVICE)
                .append("<clone id='nets'><meta_attributes id='m'><nvpair id='m-o' name='%s' value='%s'/>"
                        .formatted(option[0], option[1]))
                .append("</meta_attributes>" + CoordinatedCluster.service("net") + "</clone>");
        IntStream.rangeClosed(1, 4)
                .forEach(n -> resources.append(
                        "<primitive id='w" + n + "' class='ocf' provider='pacemaker' type='remote'/>"));
        StringBuilder constraints = new StringBuilder(moreConstraints)
                .append(location("a", 1, 100) + location("a", 2, 0) + location("b", 3, 100) + location("b", 4, 0));
        for (String group : List.of("a", "b")) {
            resources.append("<group id='%s'>%s%s</group>"
                    .formatted(group, CoordinatedCluster.service(group + 1), CoordinatedCluster.service(group + 2)));
            constraints.append(("<rsc_order id='o-%1$s' first='nets' then='%1$s'/>"
                            + "<rsc_colocation id='c-%1$s' rsc='%1$s' with-rsc='nets' score='INFINITY'/>")
                    .formatted(group));
        }
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options() + "<resources>" + resources
                        + "</resources><constraints>" + constraints + "</constraints>")
                .settle();
        IntStream.rangeClosed(1, 4).forEach(number -> cluster.joins(worker(number)));
        cluster.attribute(Members.NODES.get(1), "master-net", "10");
        assertThat(cluster.runFor(10).running()).contains("a2 on w1", "b2 on w3");
        cluster.operations.clear();
        return cluster;
    }

    private static CoordinatedCluster cluster(String moreConstraints) {
        return cluster("interleave=true", moreConstraints);
    }

    /** The clone has stopped on w3, and its group runs on w4. */
    private static CoordinatedCluster withThirdInStandby(CoordinatedCluster cluster) {
        assertThat(cluster.attribute(worker(3), "standby", "on").runFor(2).running())
                .contains("b2 on w4");
        cluster.operations.clear();
        return cluster;
    }

    private static CoordinatedCluster cutOffFirstPair(CoordinatedCluster cluster) {
        cluster.members.see(Stream.concat(Members.NODES.stream(), Stream.of(worker(3), worker(4)))
                .toList());
        return cluster.runFor(40);
    }

    @Test
    void aServiceMovesBackWhileAWorkerOfAnotherPairIsNotFenced() {
        CoordinatedCluster cluster = withThirdInStandby(cluster("")).cutOff(worker(1));
        assertThat(cluster.attribute(worker(3), "standby", "off").runFor(2).operations)
                .contains("reboot w1")
                .containsSubsequence("start net on w3", "start b1 on w3", "start b2 on w3")
                .noneMatch(operation -> operation.startsWith("start a"));
    }

    @Test
    void aNodeIsDrainedInOrderAndReturnsWhileAFencingIsSuspended() {
        CoordinatedCluster cluster = cutOffFirstPair(cluster(""));
        assertThat(cluster.attribute(worker(3), "standby", "on").runFor(2).operations)
                .containsSubsequence("stop b2 on w3", "stop b1 on w3", "stop net on w3")
                .contains("start b2 on w4");
        assertThat(cluster.attribute(worker(3), "standby", "off").runFor(40).operations)
                .contains("start b2 on w3")
                .noneMatch(operation -> operation.startsWith("reboot"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"notify=true", "clone-min=2", "globally-unique=true"})
    void nothingStopsForAMoveThatWaitsForAFencing(String cloneOption) {
        CoordinatedCluster cluster =
                withThirdInStandby(cluster(cloneOption, "")).cutOff(worker(1));
        assertThat(cluster.attribute(worker(3), "standby", "off").runFor(5).operations)
                .filteredOn(operation -> !operation.startsWith("notify"))
                .containsExactly("reboot w1");
        assertThat(cluster.confirmFencings().running()).contains("a2 on w2", "b2 on w3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ordered=true", "promotable=true", "clone-max=6"})
    void anInstanceStartsAndStopsWhileAFencingIsOutstanding(String cloneOption) {
        CoordinatedCluster cluster =
                withThirdInStandby(cluster(cloneOption, NOT_ON_NODE3)).cutOff(worker(1));
        assertThat(cluster.attribute(worker(3), "standby", "off").runFor(5).operations)
                .containsSubsequence("start net on w3", "start b1 on w3", "start b2 on w3");
        assertThat(cluster.attribute(worker(4), "standby", "on").runFor(5).operations)
                .contains("stop net on w4");
    }

    @Test
    void cloneMaxCountsTheInstanceOnAnUnfencedWorker() {
        CoordinatedCluster cluster = cluster("clone-max=6", NODE3_LAST);
        assertThat(cluster.running()).doesNotContain("net on node3");
        assertThat(forecast(cluster, 1).method()).contains("until the fencing, no instance of nets starts");
        assertThat(cluster.cutOff(worker(1)).runFor(5).operations).containsExactly("reboot w1");
        assertThat(cluster.confirmFencings().running()).contains("net on node3");
    }

    @Test
    void noInstanceStartsOrIsPromotedWhileThePrimaryIsNotFenced() {
        CoordinatedCluster cluster = withThirdInStandby(cluster("promotable=true", "")
                .attribute(worker(1), "master-net", "100")
                .runFor(2));
        assertThat(forecast(cluster, 1).method()).contains("no instance of nets starts");
        assertThat(forecast(cluster, 4).method()).doesNotContain("nets");
        assertThat(cluster.cutOff(worker(1))
                        .attribute(worker(3), "standby", "off")
                        .runFor(5)
                        .operations)
                .containsExactly("reboot w1");
    }

    @Test
    void anOrderedCloneWaitsForAStartThatMayBeInProgressOnALostWorker() {
        CoordinatedCluster cluster = withThirdInStandby(cluster("ordered=true", ""));
        cluster.attribute(worker(2), "standby", "on").runFor(2).hanging.add(worker(2));
        cluster.attribute(worker(2), "standby", "off").runFor(2).cutOff(worker(2));
        assertThat(cluster.attribute(worker(3), "standby", "off").runFor(5).operations)
                .doesNotContain("start net on w3");
    }

    /** The instance on node3 waits for the fencing of w1. */
    @ParameterizedTest
    @ValueSource(strings = {"notify=true", "clone-min=2"})
    void aServiceThatNeedsNoNewInstanceFailsOver(String cloneOption) {
        NodeId voter = Members.NODES.get(2);
        CoordinatedCluster cluster =
                cluster(cloneOption, "").attribute(voter, "standby", "on").runFor(2);
        cluster.cutOff(worker(1)).attribute(voter, "standby", "off").runFor(2);
        assertThat(forecast(cluster, 3).destinations()).containsEntry("b", List.of("w4"));

        confirmDown(cluster.cutOff(worker(3)), 3);

        assertThat(cluster.runFor(2).operations).contains("start b2 on w4").doesNotContain("start net on node3");
    }

    @Test
    void theForecastNamesTheFencingForWhichANewInstanceWaits() {
        CoordinatedCluster cluster = withThirdInStandby(cluster("notify=true", ""));
        assertThat(forecast(cluster, 1).summary()).contains("until the fencing, no instance of nets starts");
        assertThat(forecast(cluster(""), 1).summary()).doesNotContain("nets");

        cluster.cutOff(worker(1)).attribute(worker(3), "standby", "off").runFor(2);
        assertThat(forecast(cluster, 4).destinations()).containsEntry("b", List.of("w3"));

        cluster.endFencing(Fencing.Outcome.FAILED);

        assertThat(forecast(cluster, 4).summary()).contains("not survived", "w1");
        confirmDown(cluster.cutOff(worker(4)), 4);
        assertThat(cluster.runFor(2).operations).doesNotContain("start b1 on w3");
    }

    private static void confirmDown(CoordinatedCluster cluster, int number) {
        cluster.members.apply(new Entry.ConfirmDown(worker(number), "root", cluster.members.known.wallSeconds));
    }

    private static StatusModel.Forecast forecast(CoordinatedCluster cluster, int number) {
        return cluster.status().ifLost(worker(number).value());
    }

    @Test
    void aDeferredMoveIsNoReasonToFenceWorkersThatMayBeServing() {
        CoordinatedCluster cluster = cluster(location("b", 2, 0));
        cutOffFirstPair(cluster).replace(location("b", 4, 500));
        assertThat(cluster.runFor(60).operations).isEmpty();
    }

    @Test
    void aDeferredMoveDoesNotBindTheResourceToItsTarget() {
        CoordinatedCluster cluster =
                withThirdInStandby(cluster("notify=true", "")).cutOff(worker(1));
        cluster.attribute(worker(3), "standby", "off").runFor(2);
        Plan plan = new PlanMaker(new PolicyBrain())
                .make(new PlanRequest(
                        0, PlanRequest.Manner.TOGETHER, cluster.state(), cluster.members.known.present(), 200));
        assertThat(plan.runningUntilFencing()).contains(new ResourceId("b1"));
        assertThat(Returning.NOTHING.after(plan, cluster.state()).places()).isEmpty();
    }

    @Test
    void aSuspendedFencingSuspendsTheStopsThatFollowFromIt() {
        CoordinatedCluster cluster = cutOffFirstPair(cluster(B_AFTER_A));
        assertThat(cluster.operations).isEmpty();
        assertThat(cluster.attribute(Members.NODES.get(2), "standby", "on").runFor(2).operations)
                .contains("stop net on node3")
                .noneMatch(operation -> operation.startsWith("stop b"));
    }

    @Test
    void aDependentServiceRestartsInOrderAfterTheFencing() {
        assertThat(cluster(B_AFTER_A).cutOff(worker(1)).confirmFencings().operations)
                .containsSubsequence("reboot w1", "stop b2 on w3", "stop b1 on w3", "start b1 on w3")
                .containsSubsequence("start a2 on w2", "start b1 on w3", "start b2 on w3");
    }

    @Test
    void aDependentServiceRestartsInPlaceWhileItsPartnerIsNotFenced() {
        CoordinatedCluster cluster = cluster(B_AFTER_A).cutOff(worker(4));
        assertThat(forecast(cluster, 1).survived()).isTrue();

        confirmDown(cluster.cutOff(worker(1)), 1);

        assertThat(cluster.runFor(5).operations)
                .containsSubsequence("stop b2 on w3", "stop b1 on w3", "start a2 on w2", "start b2 on w3");
    }

    @Test
    void aSlowStopDoesNotCancelTheRestOfTheRestart() {
        CoordinatedCluster cluster = cluster(B_AFTER_A).cutOff(worker(1));
        cluster.delayed.add("stop");
        cluster.confirmFencings().runFor(2).delayed.clear();
        assertThat(cluster.runFor(2).operations)
                .containsSubsequence("stop b1 on w3", "start b1 on w3", "start b2 on w3");
    }

    @Test
    void aServiceThatDependsOnALostWorkerInMaintenanceRunsUntilTheFencing() {
        CoordinatedCluster cluster =
                cluster(B_AFTER_A).attribute(worker(1), "maintenance", "true").runFor(2);
        assertThat(forecast(cluster, 1).survived()).isTrue();
        assertThat(cluster.cutOff(worker(1)).runFor(5).operations).containsExactly("reboot w1");
        assertThat(cluster.confirmFencings().operations)
                .containsSubsequence("stop b2 on w3", "stop b1 on w3", "start a2 on w2", "start b2 on w3");
    }

    @Test
    void aDependentServiceStillStopsForAReasonOfItsOwn() {
        CoordinatedCluster drained = cutOffFirstPair(cluster(B_AFTER_A)).attribute(worker(3), "standby", "on");
        assertThat(drained.runFor(2).operations).containsExactly("stop b2 on w3", "stop b1 on w3", "stop net on w3");
        CoordinatedCluster banned = cutOffFirstPair(cluster(B_AFTER_A));
        banned.replace(location("b", 3, -1_000_000));
        assertThat(banned.runFor(2).operations).containsExactly("stop b2 on w3", "stop b1 on w3");
    }
}
