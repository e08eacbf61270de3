package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.state.Entry;

/** Eight workers in pairs. Each odd one runs a service. */
class WorkerFencingGuardTest {
    private static NodeId worker(int number) {
        return new NodeId("w" + number);
    }

    private static CoordinatedCluster cluster(String... options) {
        StringBuilder resources = new StringBuilder(CoordinatedCluster.DEVICE);
        StringBuilder constraints = new StringBuilder();
        for (int number = 1; number <= 8; number++) {
            resources
                    .append("<primitive id='w" + number + "' class='ocf' provider='pacemaker' type='remote'/>")
                    .append(number % 2 == 1 ? CoordinatedCluster.service("s" + number) : "");
            constraints.append(
                    "<rsc_location id='l%1$d' rsc='s%2$d' node='w%1$d' score='%3$d' resource-discovery='exclusive'/>"
                            .formatted(number, (number - 1) | 1, number % 2));
        }
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options(options) + "<resources>"
                        + resources + "</resources><constraints>" + constraints + "</constraints>")
                .settle();
        IntStream.rangeClosed(1, 8).forEach(number -> cluster.joins(worker(number)));
        assertThat(cluster.runFor(10).running()).containsExactly("s1 on w1", "s3 on w3", "s5 on w5", "s7 on w7");
        cluster.operations.clear();
        return cluster;
    }

    private static CoordinatedCluster unreachable(CoordinatedCluster cluster, int... numbers) {
        List<NodeId> lost =
                IntStream.of(numbers).mapToObj(WorkerFencingGuardTest::worker).toList();
        cluster.members.see(cluster.state().nodes().keySet().stream()
                .filter(node -> !lost.contains(node))
                .toList());
        return cluster.settle();
    }

    @Test
    void servicesAreProbedInTheirPairAndTheDeviceOnTheVoters() {
        assertThat(cluster().probes()).isEqualTo(4 * 2 + 3);
    }

    @Test
    void manyWorkersLostTogetherAreNotFenced() {
        CoordinatedCluster cluster = unreachable(cluster(), 1, 3, 5, 7).runFor(60);
        assertThat(cluster.operations).isEmpty();
        assertThat(cluster.problems())
                .anyMatch(problem -> problem.startsWith("the fencing of w[1,3,5,7] is suspended"));

        cluster.members.apply(new Entry.ReleaseBrake("root", "the rack is off", cluster.members.known.wallSeconds));
        assertThat(cluster.after(1).fencings()).hasSize(4);
        assertThat(unreachable(cluster("worker-fencing-limit=4"), 1, 3, 5, 7).fencings())
                .hasSize(4);
    }

    @Test
    void workersThatReadAsOffAreFencedAtOnceAndStartNothingBeforeThat() {
        CoordinatedCluster cluster = cluster();
        cluster.off.addAll(List.of(worker(1), worker(3), worker(5), worker(7)));
        assertThat(unreachable(cluster, 1, 3, 5, 7).operations)
                .containsExactlyInAnyOrder("reboot w1", "reboot w3", "reboot w5", "reboot w7");
        assertThat(cluster.confirmFencings().operations)
                .contains("start s1 on w2", "start s3 on w4", "start s5 on w6", "start s7 on w8");
    }

    @Test
    void theDevicesAreAskedAgainAndOnlyWorkersThatAreOffAreFenced() {
        CoordinatedCluster cluster = unreachable(cluster(), 1, 3, 5, 7, 8).runFor(40);
        cluster.off.add(worker(3));
        assertThat(cluster.runFor(70).operations).containsExactly("reboot w3");
    }

    @Test
    void workersThatReadAsOffAreNotSaidToReturn() {
        CoordinatedCluster cluster = unreachable(cluster(), 1, 3, 5, 7).runFor(2);
        cluster.off.addAll(List.of(worker(1), worker(3)));
        assertThat(cluster.runFor(10).confirmFencings().runFor(2).problems())
                .anyMatch(problem ->
                        problem.startsWith("the fencing of w[5,7] is suspended: other workers were read as off"));
    }

    @Test
    void aReadingDoesNotOutlastTheLoss() {
        CoordinatedCluster cluster = cluster();
        cluster.off.addAll(List.of(worker(1), worker(2)));
        unreachable(cluster, 1, 2).confirmFencings().runFor(40).off.clear();
        cluster.reboots(worker(1)).reboots(worker(2)).runFor(5).operations.clear();
        assertThat(unreachable(cluster, 1, 2).runFor(40).operations).isEmpty();
    }

    @Test
    void theLimitCountsCompletedFencingsAlsoForANewCoordinator() {
        CoordinatedCluster cluster = cluster();
        unreachable(cluster, 1).confirmFencings().runFor(8);
        unreachable(cluster, 1, 3).confirmFencings().runFor(8);
        unreachable(cluster, 1, 3, 5).confirmFencings().restartCoordinator().runFor(4);
        assertThat(unreachable(cluster, 1, 3, 5, 7).runFor(60).operations)
                .contains("reboot w5")
                .doesNotContain("reboot w7");
        assertThat(cluster.problems()).anyMatch(problem -> problem.startsWith("the fencing of w7 is suspended"));
    }

    @Test
    void theForecastNamesTheLimitWhileOneMoreLossCanExceedIt() {
        CoordinatedCluster cluster = cluster();
        assertThat(forecast(unreachable(cluster, 1, 3).confirmFencings())).doesNotContain("worker-fencing-limit");
        assertThat(forecast(unreachable(cluster, 1, 3, 5).confirmFencings())).contains("worker-fencing-limit");
        assertThat(forecast(cluster.runFor(35))).contains("fenced by").doesNotContain("worker-fencing-limit");
    }

    private static String forecast(CoordinatedCluster cluster) {
        return cluster.readiness().ifLost(worker(7)).method();
    }

    @Test
    void workersThatTheClusterHasSwitchedOffStillCount() {
        CoordinatedCluster cluster = unreachable(cluster(), 1, 3, 5).runFor(5);
        cluster.off.addAll(List.of(worker(1), worker(3), worker(5)));
        unreachable(cluster, 1, 3, 5, 7).runFor(5).confirmFencings();
        assertThat(cluster.runFor(60).operations).doesNotContain("reboot w7");
    }

    @Test
    void theLimitIgnoresOldFencingsAndThoseOfWorkersThatWereOff() {
        CoordinatedCluster old =
                unreachable(cluster(), 1, 3, 5).confirmFencings().runFor(31);
        assertThat(unreachable(old, 1, 3, 5, 7).operations).endsWith("reboot w7");
        CoordinatedCluster chassis = cluster();
        chassis.off.addAll(List.of(worker(1), worker(2), worker(3), worker(5)));
        unreachable(chassis, 1, 2, 3, 5).confirmFencings().runFor(5);
        assertThat(unreachable(chassis, 1, 2, 3, 5, 7).operations).endsWith("reboot w7");
    }

    @Test
    void aPairIsFencedOnlyWhenOneOfItHasReturned() {
        CoordinatedCluster cluster = unreachable(cluster(), 1, 2).runFor(40);
        assertThat(unreachable(cluster, 1).runFor(25).operations).isEmpty();
        assertThat(cluster.runFor(10).confirmFencings().operations).containsExactly("reboot w1", "start s1 on w2");
    }

    @Test
    void aWorkerIsNotFencedWhileNoNodeCouldTakeOver() {
        assertThat(unreachable(cluster().attribute(worker(2), "standby", "on"), 1)
                        .runFor(60)
                        .operations)
                .isEmpty();
    }

    @Test
    void aLostWorkerIsNotAssumedDownWithoutFencing() {
        CoordinatedCluster cluster =
                unreachable(cluster("stonith-enabled=false"), 1).runFor(60);
        assertThat(cluster.operations).isEmpty();
        cluster.members.apply(new Entry.ConfirmDown(worker(1), "root", cluster.members.known.wallSeconds));
        assertThat(cluster.settle().operations).containsExactly("start s1 on w2");
    }

    @Test
    void aNarrowedScopeDoesNotReleaseWhatALostWorkerRuns() {
        CoordinatedCluster cluster = unreachable(cluster(), 1);
        cluster.replace("<rsc_location id='l1' rsc='s1' node='w4' score='10' resource-discovery='exclusive'/>");
        cluster.members.apply(new Entry.CleanUp(new ResourceId("s1"), Optional.empty(), 200));
        assertThat(cluster.restartCoordinator().runFor(5).operations).containsExactly("reboot w1");
        assertThat(cluster.confirmFencings().operations).endsWith("start s1 on w4");
    }

    @Test
    void aWorkerInMaintenanceIsFencedOnlyWhenANodeCouldTakeOver() {
        CoordinatedCluster cluster =
                cluster().attribute(worker(1), "maintenance", "true").attribute(worker(2), "standby", "on");
        assertThat(unreachable(cluster, 1).runFor(60).operations).isEmpty();

        cluster.attribute(worker(2), "standby", "off").runFor(45).confirmFencings();
        assertThat(cluster.operations).containsExactly("reboot w1", "start s1 on w2");
    }
}
