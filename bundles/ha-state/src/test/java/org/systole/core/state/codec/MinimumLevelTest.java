package org.systole.core.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;
import static org.systole.core.state.StateBuilder.ofEarlierVersion;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodesChange;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.BackupState;

/** A node that has never joined keeps no rule out of force, and release 0.3.0 computes the same while it takes part. */
class MinimumLevelTest {
    private static final int OF_0_3_0 = 6;
    private static final NodeId WORKER = new NodeId("w1");

    private static StateBuilder publishes(StateBuilder cluster, int level, String... nodes) {
        for (String node : nodes) {
            cluster.joined(node)
                    .apply(new Entry.Agents(
                            new NodeId(node),
                            StateBuilder.life(node, 1, 1),
                            StateBuilder.published(LogLevel.WORD + level),
                            100));
        }
        return cluster;
    }

    private static StateBuilder withAbsentNodes(StateBuilder cluster) {
        cluster.apply(new Entry.ChangeNodes(new NodesChange.AddWorkers(List.of(WORKER), true), "", "", 100))
                .apply(new Entry.AddNode(new NodeId("n4"), List.of("10.0.0.4"), false, "", "", 100));
        assertThat(cluster.state().nodes()).containsKeys(WORKER, new NodeId("n4"));
        return cluster;
    }

    @Test
    void aNewClusterHasTheNewestLevelThoughANodeHasNeverJoined() {
        StateBuilder cluster = cluster("n1", "n2", "n3");
        assertThat(cluster.state().level()).isEqualTo(LogLevel.NEWEST);

        publishes(cluster, LogLevel.NEWEST, "n1", "n2").lost("n3").restored();

        assertThat(cluster.state().level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void aNodeThatFailsBeforeItPublishesItsLevelDoesNotLowerIt() {
        StateBuilder cluster = cluster("n1", "n2", "n3").joined("n3").lost("n3");

        assertThat(cluster.state().level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void addedNodesAndWorkersDoNotLowerIt() {
        assertThat(withAbsentNodes(cluster("n1", "n2", "n3")).state().level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void aClusterFromAnEarlierBackupHasTheNewestLevel() {
        Element backup = Element.of(BackupState.ELEMENT, "witnesses", "n3", "workers", "w1", "level", "5");

        ClusterState restored =
                cluster(StateBuilder.cib().and(backup), "n1", "n2", "n3").state();

        assertThat(restored.isWorker(WORKER)).isTrue();
        assertThat(restored.layout().witnesses()).containsExactly(new NodeId("n3"));
        assertThat(restored.level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void aSeedOfAReleasedVersionIsReplayedAtTheFirstLevel() {
        String stored = "<seed id='id' voters='n1 n2' at='100'><cib/></seed>";
        Entry seed = EntryCodec.decode(stored.getBytes(StandardCharsets.UTF_8));

        assertThat(Applier.apply(ClusterState.empty(), new Position(1, 1), seed)
                        .state()
                        .level())
                .isEqualTo(LogLevel.FIRST);
    }

    @Test
    void anUpgradeRaisesItWhenTheLastNodeThatHasJoinedIsUpgraded() {
        StateBuilder cluster = publishes(ofEarlierVersion("n1", "n2", "n3"), OF_0_3_0, "n1", "n2");
        assertThat(publishes(cluster, LogLevel.NEWEST, "n1").state().level()).isEqualTo(LogLevel.FIRST);

        publishes(cluster, LogLevel.NEWEST, "n2");

        assertThat(cluster.restored().state().level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void anUpgradeDoesNotWaitForAddedNodesAndWorkersThatHaveNeverJoined() {
        StateBuilder cluster =
                withAbsentNodes(publishes(ofEarlierVersion("n1", "n2", "n3"), OF_0_3_0, "n1", "n2", "n3"));
        assertThat(publishes(cluster, LogLevel.NEWEST, "n1", "n2").state().level())
                .isEqualTo(OF_0_3_0);

        assertThat(publishes(cluster, LogLevel.NEWEST, "n3").state().level()).isEqualTo(LogLevel.NEWEST);
    }

    @Test
    void anUpgradeWaitsForAnEarlierNodeThatIsDown() {
        StateBuilder cluster = publishes(ofEarlierVersion("n1", "n2", "n3"), OF_0_3_0, "n1", "n2", "n3");
        NodeId down = new NodeId("n3");
        cluster.apply(new Entry.SetAttribute(down, NodeRecord.SHUTDOWN, Optional.of("1"), 100))
                .apply(new Entry.Drained(StateBuilder.TERM, down, StateBuilder.life("n3", 1, 1), 100));
        assertThat(cluster.node("n3").life()).isEqualTo(Life.DOWN);

        assertThat(publishes(cluster, LogLevel.NEWEST, "n1", "n2").state().level())
                .isEqualTo(OF_0_3_0);
    }

    @Test
    void aCoordinatorOfAnEarlierVersionCountsBeforeItHasJoined() {
        StateBuilder cluster = publishes(ofEarlierVersion("n1", "n2", "n3"), LogLevel.NEWEST, "n2", "n3");

        assertThat(cluster.state().level()).isEqualTo(LogLevel.FIRST);
    }
}
