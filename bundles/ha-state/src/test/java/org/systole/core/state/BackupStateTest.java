package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Position;

class BackupStateTest {
    private static final NodeId VOTER = new NodeId("voter");
    private static final NodeId WORKER = new NodeId("worker");

    private static ClusterState upToDateVoter() {
        return ClusterState.empty().withNode(NodeRecord.unseen(VOTER).withLevel(LogLevel.NEWEST));
    }

    @Test
    void aWorkerThatStaysAbsentDoesNotLowerTheLevelOfARestoredCluster() {
        Element backup = BackupState.of(WorkerRecords.registered(upToDateVoter(), List.of(WORKER), false));
        ClusterState unseen = ClusterState.empty().withNode(NodeRecord.unseen(VOTER));

        ClusterState restored = BackupState.restore(unseen, Element.of("cib").and(backup));

        assertThat(restored.withNode(upToDateVoter().node(VOTER)).level()).isEqualTo(LogLevel.NEWEST);
    }

    private static NodeRecord restoredWitness(int level) {
        NodeId witness = new NodeId("witness");
        Element cib = StateBuilder.cib().and(Element.of(BackupState.ELEMENT, "witnesses", "witness"));
        Entry seed = new Entry.Seed("id", cib, List.of(VOTER, witness), 100, level);
        return Applier.apply(ClusterState.empty(), new Position(1, 1), seed)
                .state()
                .node(witness);
    }

    @Test
    void aRestoredClusterDoesNotWaitForItsWitness() {
        assertThat(restoredWitness(LogLevel.NEWEST).life()).isEqualTo(Life.DOWN);
        assertThat(restoredWitness(LogLevel.UNAWAITED_WITNESSES - 1).life()).isEqualTo(Life.UNSEEN);
    }
}
