package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;

/** A worker is registered with a running cluster, and does not connect. */
class UnjoinedWorkerTest {
    private static final NodeId WORKER = new NodeId("io1");
    private static final String RESOURCES =
            "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("disk") + "</resources>";
    private static final String DECLARED = CoordinatedCluster.options("stonith-enabled=false")
            + "<nodes><node id='io1' uname='io1' type='remote'/></nodes>" + RESOURCES + "<constraints/>";

    private static CoordinatedCluster added(boolean mayBeActive, String option) {
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options(option) + "<nodes/><resources>"
                        + CoordinatedCluster.DEVICE + "</resources><constraints/>")
                .runFor(200);
        cluster.members.apply(new Entry.ChangeNodes(
                new NodesChange.AddWorkers(List.of(WORKER), mayBeActive), "root", "test", cluster.members.known.at()));
        cluster.replace(RESOURCES);
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"stonith-enabled=false", "startup-fencing=false"})
    void withoutFencingItBlocksItsScopeUntilItIsConfirmedDown(String option) {
        CoordinatedCluster cluster = added(true, option).runFor(200);
        assertThat(cluster.running()).noneMatch(service -> service.startsWith("disk"));
        assertThat(cluster.problems()).anyMatch(cause -> cause.endsWith("cannot start: io1"));

        cluster.members.apply(new Entry.ConfirmDown(WORKER, "root", cluster.members.known.at()));

        assertThat(cluster.settle().running()).anyMatch(service -> service.startsWith("disk"));
    }

    @Test
    void itHasTheStartupTimeoutBeforeItIsLost() {
        CoordinatedCluster cluster = added(true, "stonith-enabled=true");
        long timeout = cluster.members.known.settings.initdead().toSeconds();

        assertThat(cluster.runFor(timeout - 1).state().node(WORKER).life()).isEqualTo(Life.UNSEEN);
        assertThat(cluster.runFor(2).state().node(WORKER).life()).isEqualTo(Life.UNCLEAN);
    }

    @Test
    void itMayRestartBeforeItHasReported() {
        CoordinatedCluster cluster = added(true, "stonith-enabled=true").runFor(10);
        cluster.members.apply(new Entry.Joined(1, WORKER, Members.life(WORKER), cluster.members.known.at()));

        assertThat(cluster.runFor(15).state().node(WORKER).life()).isEqualTo(Life.ONLINE);
    }

    @Test
    void aDeclaredWorkerIsRegisteredThoughAVoterHasNeverJoined() {
        CoordinatedCluster cluster = new CoordinatedCluster(DECLARED, Members.NODES.subList(0, 2));

        assertThat(cluster.runFor(200).state().isWorker(WORKER)).isTrue();
        cluster.members.apply(new Entry.ConfirmDown(WORKER, "root", cluster.members.known.at()));
        assertThat(cluster.runFor(20).running()).anyMatch(service -> service.startsWith("disk"));
    }

    @Test
    void nothingWaitsForOneThatIsDeclaredIdle() {
        assertThat(added(false, "stonith-enabled=true").running()).anyMatch(service -> service.startsWith("disk"));
    }

    @Test
    void aDeclaredWorkerWhoseNameDiffersFromAVoterOnlyInCaseIsNotRegistered() {
        CoordinatedCluster cluster = new CoordinatedCluster(CoordinatedCluster.options("stonith-enabled=false")
                + "<nodes><node id='w' uname='NODE1' type='remote'/></nodes><resources/><constraints/>");

        assertThat(cluster.runFor(200).state().roll().workers()).isEmpty();
        assertThat(cluster.problems()).anyMatch(cause -> cause.contains("only in letter case"));
    }
}
