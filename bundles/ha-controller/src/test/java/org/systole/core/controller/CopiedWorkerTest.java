package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Capabilities;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class CopiedWorkerTest {
    private static final NodeId WORKER = new NodeId("io1");
    private static final Incarnation NEW_BOOT =
            new Incarnation(Members.life(NODE1).uuid(), "boot2", 2);

    private static CoordinatedCluster webOnNode1() {
        CoordinatedCluster cluster = new CoordinatedCluster(options() + "<resources>" + CoordinatedCluster.DEVICE
                + CoordinatedCluster.service("web") + "</resources>"
                + "<constraints><rsc_location id='l' rsc='web' node='node1' score='10'/></constraints>");
        assertThat(cluster.settle().running()).containsExactly("web on node1");
        cluster.operations.clear();
        return cluster;
    }

    @Test
    void aNewBootOfAnIdentifiedMachineJoinsWithoutFencing() {
        CoordinatedCluster cluster = webOnNode1();

        cluster.members.see(NODE1, NEW_BOOT);

        assertThat(cluster.settle().state().node(NODE1).isLiving(NEW_BOOT)).isTrue();
        assertThat(cluster.fencings()).isEmpty();
    }

    /** The worker io1 runs the resources, and then a machine with its identifiers appears in a new boot. */
    private static CoordinatedCluster workerInNewBoot(String resources) {
        CoordinatedCluster cluster = new CoordinatedCluster(options() + "<resources>" + resources + "</resources>");
        cluster.members.apply(
                new Entry.ChangeNodes(new NodesChange.AddWorkers(List.of(WORKER), false), "", "test", 100));
        Members.NODES.forEach(node -> cluster.attribute(node, "standby", "on"));
        assertThat(cluster.joins(WORKER).runFor(5).running()).contains("web on io1");
        cluster.operations.clear();
        cluster.members.see(WORKER, new Incarnation(Members.life(WORKER).uuid(), "boot2", 2));
        return cluster.runFor(5);
    }

    @Test
    void aWorkersNewBootReleasesAnExclusiveResourceOnlyAfterFencing() {
        CoordinatedCluster cluster = workerInNewBoot(CoordinatedCluster.DEVICE + CoordinatedCluster.service("web"));

        assertThat(cluster.operations).contains("reboot io1").noneMatch(one -> one.startsWith("start web"));
        assertThat(cluster.confirmFencings().state().node(WORKER).online())
                .as("the fencing may have switched off the boot that is still in the view")
                .isFalse();
        assertThat(cluster.problems()).isEmpty();

        cluster.members.see(WORKER, boot(3));
        assertThat(cluster.runFor(5).state().node(WORKER).isLiving(boot(3))).isTrue();
    }

    private static Incarnation boot(int number) {
        return new Incarnation(Members.life(WORKER).uuid(), "boot" + number, number);
    }

    @Test
    void aBootThatOutlivesAPowerFencingStaysOut() {
        CoordinatedCluster cluster = workerInNewBoot(CoordinatedCluster.DEVICE + CoordinatedCluster.service("web"));

        cluster.confirmFencings().runFor(120);

        assertThat(cluster.state().node(WORKER).online()).isFalse();
        assertThat(DuplicateMachines.isUncontrolled(cluster.state(), WORKER, boot(2)))
                .isTrue();
        assertThat(DuplicateMachines.isUncontrolled(cluster.state(), WORKER, boot(3)))
                .isFalse();
        assertThat(cluster.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBootIsRefusedOnlyIfItReadsAsOffTwice(boolean staysOff) {
        String clone = "<clone id='c'>" + CoordinatedCluster.service("web") + "</clone>";
        CoordinatedCluster cluster = workerInNewBoot(CoordinatedCluster.DEVICE + clone);

        cluster.off.add(WORKER);
        cluster.members.see(WORKER, boot(3));
        assertThat(cluster.runFor(5).state().node(WORKER).isLiving(boot(3))).isFalse();
        cluster.off.removeIf(_ -> !staysOff);

        assertThat(cluster.runFor(10).state().node(WORKER).isLiving(boot(3))).isEqualTo(!staysOff);
        assertThat(DuplicateMachines.isUncontrolled(cluster.state(), WORKER, boot(3)))
                .isEqualTo(staysOff);
    }

    @Test
    void aForecastDoesNotCountOnAWorkerThatHasNotBeenAdmitted() {
        CoordinatedCluster cluster = workerInNewBoot(CoordinatedCluster.DEVICE + CoordinatedCluster.service("web"));
        cluster.confirmFencings().runFor(5).off.add(WORKER);
        cluster.members.see(WORKER, boot(3));
        cluster.runFor(2);

        Forecast forecast = new Forecaster(cluster.state(), cluster.members.known.view, cluster.members.known.at())
                .of(Scenario.NOTHING);

        assertThat(forecast.nodes()).isNotEmpty().noneMatch(node -> node.node().equals(WORKER));
    }

    @Test
    void aWorkerWithOnlyCloneInstancesJoinsAfterItsReboot() {
        String clone = "<clone id='c'>" + CoordinatedCluster.service("web") + "</clone>";
        CoordinatedCluster cluster = workerInNewBoot(CoordinatedCluster.DEVICE + clone);

        assertThat(cluster.state().node(WORKER).online()).isTrue();
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void aWorkerWithoutADeviceWaitsForAConfirmation() {
        CoordinatedCluster cluster = workerInNewBoot(CoordinatedCluster.service("web"));
        assertThat(cluster.state().node(WORKER).online()).isFalse();
        assertThat(cluster.operations).noneMatch(one -> one.startsWith("start web"));

        cluster.members.apply(new Entry.ConfirmDown(WORKER, "test", 200));
        assertThat(cluster.runFor(5).state().node(WORKER).online()).isTrue();
    }

    @Test
    void aNewBootDoesNotReleaseWhatTheRaftLogLacks() {
        CoordinatedCluster cluster =
                new CoordinatedCluster(options() + "<resources>" + CoordinatedCluster.DEVICE + "</resources>");
        cluster.members.apply(
                new Entry.ChangeNodes(new NodesChange.AddWorkers(List.of(WORKER), false), "", "test", 100));
        cluster.joins(WORKER)
                .offers(WORKER, LogLevel.NEWEST, Capabilities.UNRECORDED + "web")
                .runFor(5);

        cluster.members.see(WORKER, new Incarnation(Members.life(WORKER).uuid(), "boot2", 2));

        assertThat(cluster.runFor(5).operations).contains("reboot io1");
    }

    @Test
    void aRestartInTheSameBootNeedsNoFencing() {
        CoordinatedCluster cluster = webOnNode1();
        Incarnation restarted =
                new Incarnation(Members.life(NODE1).uuid(), Members.life(NODE1).boot(), 2);

        cluster.members.see(NODE1, restarted);

        assertThat(cluster.settle().state().node(NODE1).isLiving(restarted)).isTrue();
        assertThat(cluster.fencings()).isEmpty();
    }
}
