package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;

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
}
