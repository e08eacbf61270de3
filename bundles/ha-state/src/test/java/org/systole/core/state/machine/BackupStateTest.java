package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Position;
import org.systole.core.replay.Replay;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;

class BackupStateTest {
    private static final NodeId VOTER = new NodeId("voter");
    private static final NodeId WORKER = new NodeId("worker");

    private static ClusterState upToDateVoter() {
        return ClusterState.empty().withNode(NodeRecord.unseen(VOTER).withLevel(LogLevel.NEWEST));
    }

    @Test
    void aWorkerThatStaysAbsentDoesNotLowerTheLevelOfARestoredCluster() {
        Element backup = BackupState.of(WorkerRecords.registered(upToDateVoter(), List.of(WORKER), false));
        Element older = backup.with("level", "5"); // as version 0.2.0 wrote it

        Entry seed = new Entry.Seed("id", StateBuilder.cib().and(older), List.of(VOTER), 100);
        ClusterState restored =
                Replay.apply(ClusterState.empty(), new Position(1, 1), seed).state();

        assertThat(restored.isWorker(WORKER)).isTrue();
        assertThat(restored.level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void aBootThatThePowerSwitchDoesNotControlStaysOutAfterARestore() {
        ClusterState before = DuplicateMachines.added(
                WorkerRecords.registered(upToDateVoter(), List.of(WORKER), false),
                DuplicateMachines.uncontrolled(WORKER, "copy"));
        Element cib = StateBuilder.cib().and(BackupState.of(before));

        ClusterState restored = seeded(cib, LogLevel.NEWEST);

        assertThat(DuplicateMachines.isUncontrolled(restored, WORKER, new Incarnation("uuid", "copy", 1)))
                .isTrue();
        assertThat(DuplicateMachines.isUncontrolled(restored, WORKER, new Incarnation("uuid", "other", 1)))
                .isFalse();
        assertThat(seeded(cib, LogLevel.RESTORED_COPIES - 1).roll().duplicates())
                .isEmpty();
    }

    private static ClusterState seeded(Element cib, int level) {
        Entry seed = new Entry.Seed("id", cib, List.of(VOTER), 100, level);
        return Replay.apply(ClusterState.empty(), new Position(1, 1), seed).state();
    }

    private static NodeRecord restoredWitness(int level) {
        NodeId witness = new NodeId("witness");
        Element cib = StateBuilder.cib().and(Element.of(BackupState.ELEMENT, "witnesses", "witness"));
        Entry seed = new Entry.Seed("id", cib, List.of(VOTER, witness), 100, level);
        return Replay.apply(ClusterState.empty(), new Position(1, 1), seed)
                .state()
                .node(witness);
    }

    @Test
    void aRestoredClusterDoesNotWaitForItsWitness() {
        assertThat(restoredWitness(LogLevel.NEWEST).life()).isEqualTo(Life.DOWN);
        assertThat(restoredWitness(LogLevel.UNAWAITED_WITNESSES - 1).life()).isEqualTo(Life.UNSEEN);
    }
}
